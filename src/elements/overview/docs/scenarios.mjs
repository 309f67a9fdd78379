/** What happens in each scenario of `<ds-overview>`, other than its figures. */
export const summaries = {
  default:
    'Among 64 machines in three regions, some fail and recover all the time. Each key has several owners, so requests are still served.',
  'region-outage':
    'A whole region goes down at once, and its machines recover one by one. The other regions keep serving the requests.',
  cascade:
    'A region goes down while each machine has a limited capacity. Its load moves to the other machines and makes them fail too, so many requests fail.',
  calm: 'Machines exchange heartbeats and serve requests, and none of them fails.',
  intro:
    'One of 64 machines crashes while a request is in flight to it. Another machine has a replica of the data, so the request still succeeds.',
  'intro-regions': 'This scenario tells the same story as `intro`, with nine machines in three regions.',
};
