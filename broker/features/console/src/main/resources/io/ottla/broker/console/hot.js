// Hot partitions with their keys and clients. The brokers sample them only after a click.
'use strict'

const percent = share => (share === 0 ? quiet('–') : share < 0.01 ? '<1 %' : `${Math.round(100 * share)} %`)

/** The rows of a partition: itself, its keys and its clients. */
function sourcesIn (partition) {
  const source = (kind, ...words) => h('span', { class: 'source' }, quiet(kind, ' '), words)
  const foreign = text => h('span', { class: 'foreign' }, shortened(text))
  const hasSmallKeys = partition.keys.length === 0 && partition.sampledRecords > 0
  return [
    { ...partition, words: h('span', null, h('strong', { class: partition.hot && 'warning' }, `Partition ${partition.partition}`, partition.hot && ' is hot'),
      quiet(` on broker ${partition.leader}`, hasSmallKeys && ', with many small keys')) },
    ...partition.keys.map(one => ({ ...one, words: source('key', foreign(one.decoded?.text ?? one.key)) })),
    ...partition.clients.map(one => ({ ...one, byteShare: 0, words: source('client', foreign(one.client),
      quiet(' of ', plain(one.user), h('br'), percent(one.sentShareOfPartition), " of the partition's bytes as sent")) }))
  ]
}

function heatOf (topic) {
  const rows = topic.busiest.flatMap(sourcesIn)
  return [
    h('p', null, topicLink(topic.name), quiet(`: ${some(topic.records, 'record')} in ${span(topic.spanMs)}, ${some(topic.partitionCount, 'partition')}`,
      !rows.some(row => row.hot) && '. None is hot')),
    h('div', { class: 'halves' },
      table([['Source', row => row.words], ['Share of the topic', row => bar(Math.max(row.recordShare, row.byteShare), 'share', row.hot)],
        ['Records', row => percent(row.recordShare), 'number'], ['Bytes', row => percent(row.byteShare), 'number']], rows, row => rows.indexOf(row)),
      topic.advice.length > 0 && h('div', { class: 'advice' }, h('h3', null, 'What helps'), h('ul', null, topic.advice.map(advice => h('li', null, advice)))))
  ]
}

/** A part of a page: a button, and the report of the last search. */
class HotSearch {
  last = new LastAction()
  report = null

  constructor (path) {
    this.path = path
  }

  run = () => this.last.run(async () => {
    this.report = null
    redraw()
    this.report = await ask(this.path)
    return this.report.topics.length > 0 ? `Sampled at ${time(Date.now()).slice(0, 8)}` : 'No recent records. Search again while producers write.'
  }, { busy: 'Sampling keys and clients. This takes a few seconds.' })

  button () {
    return button('Find hot keys', this.run)
  }

  show () {
    return h('section', { class: 'heat', hidden: this.last.line === null },
      h('h2', null, 'Hot keys and clients'), this.last.show(),
      this.report?.topics.map(heatOf), this.report?.traffic && recentTraffic(this.report.traffic),
      this.report?.notes.map(note => h('p', { class: 'warning' }, note)))
  }
}
