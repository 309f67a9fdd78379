/** The comments of a sequence diagram. After a message or a label, these signs are part of its text. */
export const sequenceComments =
  /^[ \t]*(?:#|%(?!%)).*|;(?<![#&]\w+;)[ \t]*%%(?!\{).*|(?:%%(?!\{)| #)(?<=^[ \t]*(?:sequenceDiagram|end|autonumber|(?:de)?activate|destroy|rect +\w+|(?:create +)?(?:participant|actor)(?!.*(?:\sas\s|@)))\b[^:;\n]{0,200}).*/gim;
