/** The settings through which a story schedules a cut or a heal. */
export const schedulingSettings: readonly string[] = ['partitionAt', 'healAt'];
