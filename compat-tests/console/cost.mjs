// Measures the CPU time that open pages of the console cost a broker with 1,000 topics. Ten viewers of each page send the
// requests of a browser. Prints the broker's CPU time in percent of a core, and the part that it takes beyond that of an
// idle broker. Java's compiler is counted apart, because it compiles the code of the pages only once. It does most of
// this in the first minutes, which are not measured. Takes about seven minutes.

import { readdir, readFile } from 'node:fs/promises'
import { startBroker, startLoad } from './load.mjs'

const VIEWERS = 10
const WARM_UP_MS = 180_000
const MEASURED_MS = 30_000
const INTERVAL_MS = 1000
const TICKS_PER_S = 100
const MESSAGES_INTERVAL_MS = 15_000
const SETTINGS_INTERVAL_MS = 10_000
const PAGES = { now: 'now', topics: 'topics?sort=rate', topic: 'topics/orders', groups: 'groups?', cluster: 'cluster' }

const sleep = ms => new Promise(resolve => setTimeout(resolve, ms))

// Returns the name and the CPU time of a process or thread.
async function used (folder) {
  const [start, end] = (await readFile(`${folder}/stat`, 'utf8')).split(') ')
  const fields = end.split(' ')
  return { name: start.split('(')[1], cpuS: (Number(fields[11]) + Number(fields[12])) / TICKS_PER_S }
}

async function cpuS (pid) {
  const tasks = `/proc/${pid}/task`
  const threads = await Promise.all((await readdir(tasks)).map(id => used(`${tasks}/${id}`).catch(() => null)))
  const compilers = threads.filter(thread => /^C[12] Compiler/.test(thread?.name))
  const compilerS = compilers.reduce((sum, thread) => sum + thread.cpuS, 0)
  return { compilerS, othersS: (await used(`/proc/${pid}`)).cpuS - compilerS }
}

// Yields the lines of an answer, as they arrive.
async function * lines (answer) {
  let text = ''
  for await (const chunk of answer.body.pipeThrough(new TextDecoderStream())) {
    const complete = (text + chunk).split('\n')
    text = complete.pop()
    yield * complete
  }
}

// Sends the requests of the browser for a page, until the time is over.
async function view (console, path, untilMs) {
  await sleep(Math.random() * INTERVAL_MS)
  const signal = AbortSignal.timeout(untilMs - Date.now())
  const read = async path => (await fetch(`${console}/api/${path}`, { signal })).json()
  let [ends, readAt, settingsAt] = [null, 0, 0]
  try {
    while (true) {
      const answer = await fetch(`${console}/live/${path}`, { signal })
      for await (const line of lines(answer)) {
        const { partitions } = JSON.parse(line)
        const newEnds = partitions?.map(one => one.endOffset).join()
        if (partitions && Date.now() > settingsAt + SETTINGS_INTERVAL_MS) {
          await read(`${path}/settings`)
          settingsAt = Date.now()
        }
        if (partitions && (newEnds !== ends || Date.now() > readAt + MESSAGES_INTERVAL_MS)) {
          await read(`${path}/messages?`)
          ;[ends, readAt] = [newEnds, Date.now()]
        }
      }
    }
  } catch (error) {
    if (!signal.aborted) throw error
  }
}

async function viewAll (console, paths, forMs) {
  const untilMs = Date.now() + forMs
  const views = paths.flatMap(path => Array.from({ length: VIEWERS }, () => view(console, path, untilMs)))
  await Promise.all([sleep(forMs), ...views])
}

const broker = await startBroker()
// Creates the topics. No records are sent during the measurement.
const load = await startLoad(broker.bootstrap)
await load.stop()
await viewAll(broker.console, Object.values(PAGES), WARM_UP_MS)

// Returns the broker's CPU time in percent of a core, while ten viewers look at each of these pages.
async function percent (paths) {
  const before = await cpuS(broker.pid)
  await viewAll(broker.console, paths, MEASURED_MS)
  const after = await cpuS(broker.pid)
  const ofCore = cpuS => 100 * 1000 * cpuS / MEASURED_MS
  return { compiler: ofCore(after.compilerS - before.compilerS), others: ofCore(after.othersS - before.othersS) }
}

const pages = {}
for (const [name, path] of Object.entries(PAGES)) {
  pages[name] = await percent([path])
}
const idle = await percent([])
await broker.stop()

console.log(`idle\t${idle.others.toFixed(2)} %\tcompiler ${idle.compiler.toFixed(2)} %`)
for (const [name, page] of Object.entries(pages)) {
  const alone = (page.others - idle.others).toFixed(2)
  console.log(`${name}\t${page.others.toFixed(2)} %\tpage alone ${alone} %\tcompiler ${page.compiler.toFixed(2)} %`)
}
