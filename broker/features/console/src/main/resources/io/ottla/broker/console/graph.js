// Draws values over time, with axes and a pointer. All positions are percentages, so a graph fits any width.
'use strict'

const Y_STEPS_MAX = 4
const MINUTE_MS = 60000

/** The steps between the labels of a time axis. A graph takes the first that gives at most 8 labels. */
const TIME_STEPS_MS = [1 / 6, 1, 10, 180].map(minutes => minutes * MINUTE_MS)

const KEY_MOVES = { ArrowLeft: -1, ArrowRight: 1, ArrowDown: -1, ArrowUp: 1, PageDown: -10, PageUp: 10, Home: -Infinity, End: Infinity }

const threeDigits = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 3 })
const fraction = number => (number >= 100 ? whole.format(Math.round(number)) : threeDigits.format(number))

function fineBytes (count) {
  const unit = Math.max(0, Math.min(5, Math.floor(Math.log10(count / 0.9995) / 3)))
  return `${threeDigits.format(count / 1000 ** unit)} ${['B', 'kB', 'MB', 'GB', 'TB', 'PB'][unit]}`
}

/** How a quantity is written on the axis, and at the pointer. The axis has no step below `leastStep`. */
const UNITS = {
  recordsPerS: { axis: count => perS(count), exact: count => `${fraction(count)} records/s`, leastStep: 0.01 },
  bytesPerS: { axis: count => `${fineBytes(count)}/s`, exact: count => `${fineBytes(count)}/s`, leastStep: 1 },
  requestsPerS: { axis: count => perS(count), exact: count => `${fraction(count)} requests/s`, leastStep: 0.01 },
  msPerS: { axis: count => `${short.format(count)} ms/s`, exact: count => `${fraction(count)} ms/s`, leastStep: 1 },
  bytes: { axis: fineBytes, exact: fineBytes, leastStep: 1 },
  records: { axis: count => short.format(count), exact: count => some(Math.round(count), 'record'), leastStep: 1 }
}

/** Round values from 0 to at least `highest`, such as 0, 200, 400 and 600. */
function valueTicks (highest, leastStep) {
  const least = highest > 0 ? Math.max(leastStep, highest / Y_STEPS_MAX) : 1
  const power = 10 ** Math.floor(Math.log10(least))
  const step = power * [1, 2, 5, 10].find(factor => factor * power >= least)
  return Array.from({ length: Math.max(1, Math.ceil(highest / step)) + 1 }, (_, index) => index * step)
}

/** Round times in the user's time zone. A narrow graph shows only those that are not `isMinor`. */
function timeTicks (fromMs, toMs) {
  const stepMs = TIME_STEPS_MS.find(step => toMs - fromMs <= 8 * step) ?? TIME_STEPS_MS.at(-1)
  // Each time zone differs from UTC by a multiple of 5 minutes.
  const gridMs = Math.min(stepMs, 5 * MINUTE_MS)
  const ticks = []
  for (let ms = Math.ceil(fromMs / gridMs) * gridMs; ms <= toMs; ms += gridMs) {
    const steps = (ms - MINUTE_MS * new Date(ms).getTimezoneOffset()) / stepMs
    if (Number.isInteger(steps)) ticks.push({ ms, isMinor: steps % 2 === 1, text: clockTime(ms, stepMs < MINUTE_MS) })
  }
  return ticks
}

const clockTime = (ms, hasSeconds) => time(ms).slice(-12, hasSeconds ? -4 : -7)

/** The first and last index of each run of values for which `test` holds. */
function runsOf (values, test) {
  const runs = []
  values.forEach((value, index) => {
    if (!test(value)) return
    if (runs.at(-1)?.[1] === index - 1) runs.at(-1)[1] = index
    else runs.push([index, index])
  })
  return runs
}

/** The line and the area of values. Both break at each null, and a lone value becomes a dot. */
function curveOf ({ values, kind }, top) {
  const y = index => (100 - 100 * values[index] / top).toFixed(2)
  const runs = runsOf(values, value => value !== null).map(([first, last]) =>
    ({ first, isLone: first === last, line: `M${values.slice(first, last + 1).map((_, index) => `${first + index} ${y(first + index)}`).join('L')}h0` }))
  return [h('path', { class: `area of-${kind}`, d: runs.map(({ first, line }) => `${line}V100H${first}Z`).join('') }),
    h('path', { class: `curve ${kind}`, d: runs.map(run => run.line).join('') }),
    h('path', { class: `dots of-${kind}`, d: runs.filter(run => run.isLone).map(run => run.line).join('') })]
}

/** The time at which a user points, by mouse, finger or keyboard. Graphs with the same pointer show the same time. */
class Pointer {
  /** Null if the user points at nothing. */
  ms = null

  /** The title of the graph that the user points at. */
  title = null

  /** The latest graph of each title. The handlers of an element stay while its values change. */
  graphs = {}

  constructor (redraw) {
    this.redraw = redraw
  }

  moveTo (title, index) {
    const { firstMs, stepMs, lastIndex } = this.graphs[title]
    const ms = index === null ? null : firstMs + stepMs * Math.max(0, Math.min(lastIndex, index))
    if (ms === this.ms && title === this.title) return
    Object.assign(this, { ms, title })
    this.redraw()
  }

  handlersOf (title) {
    const point = event => {
      const { left, width } = event.currentTarget.querySelector('.chart').getBoundingClientRect()
      this.moveTo(title, Math.round(this.graphs[title].lastIndex * (event.clientX - left) / width))
    }
    const leave = () => this.title === title && this.moveTo(title, null)
    return {
      onpointerdown: point,
      onpointermove: point,
      // A finger covers the values, so they stay when it is lifted.
      onpointerleave: event => event.pointerType !== 'touch' && leave(),
      onblur: leave,
      onkeydown: event => {
        if (event.key === 'Escape') leave()
        if (!(event.key in KEY_MOVES) || event.altKey || event.ctrlKey || event.metaKey) return
        event.preventDefault()
        this.moveTo(title, this.graphs[title].index + KEY_MOVES[event.key])
      }
    }
  }
}

/** Values at even intervals. Each of the `lines` has `values`, a `kind` for its colour, and a `name` if it is not alone. */
class Graph {
  constructor ({ title, unit, lines, endMs, stepMs }, pointer) {
    const lastIndex = lines[0].values.length - 1
    const firstMs = endMs - lastIndex * stepMs
    const pointed = pointer.ms === null ? -1 : Math.round((pointer.ms - firstMs) / stepMs)
    const isPointed = pointed >= 0 && pointed <= lastIndex
    const ticks = valueTicks(highestOf(lines.flatMap(line => line.values)), unit.leastStep)
    Object.assign(this, { title, unit, lines, endMs, stepMs, pointer, lastIndex, firstMs, isPointed, ticks, index: isPointed ? pointed : lastIndex })
    pointer.graphs[title] = this
  }

  x = index => `${(100 * index / this.lastIndex).toFixed(2)}%`
  y = value => `${(100 - 100 * value / this.ticks.at(-1)).toFixed(2)}%`
  valueText = line => (line.values[this.index] === null ? 'no data' : this.unit.exact(line.values[this.index]))

  /** A point that averages some minutes is named by its beginning and its end. */
  timeText () {
    const ms = this.firstMs + this.index * this.stepMs
    return this.stepMs < MINUTE_MS ? clockTime(ms, true) : `${clockTime(ms - this.stepMs)} to ${clockTime(ms)}`
  }

  axes () {
    const times = timeTicks(this.firstMs, this.endMs).map(tick => ({ ...tick, x: this.x((tick.ms - this.firstMs) / this.stepMs) }))
    return h('svg', { class: 'axes' },
      this.ticks.map(value => [h('line', { class: value === 0 ? 'zero' : null, x2: '100%', y1: this.y(value), y2: this.y(value) }),
        h('text', { class: 'amount', x: -8, y: this.y(value), dy: '0.33em' }, this.unit.axis(value))]),
      times.map(({ x, isMinor, text }) => [h('line', { class: isMinor && 'minor', x1: x, x2: x, y2: '100%' }),
        h('text', { class: isMinor ? 'moment minor' : 'moment', x, y: '100%', dy: '1.5em' }, text)]))
  }

  /** Shades the times at which values are missing. The time before the first value stays blank. */
  gaps () {
    return runsOf(this.lines[0].values, value => value === null).filter(([first]) => first > 0).map(([first, last]) =>
      h('rect', { class: 'gap', x: first - 1, width: Math.min(last + 1, this.lastIndex) - (first - 1), height: 100 }))
  }

  cursor () {
    const x = this.x(this.index)
    const isOnLeft = this.index > this.lastIndex / 2
    return h('svg', { class: 'cursor' }, this.isPointed && [h('line', { x1: x, x2: x, y2: '100%' }),
      this.lines.map(({ values, kind }) => values[this.index] !== null && h('circle', { class: `of-${kind}`, cx: x, cy: this.y(values[this.index]), r: 4 })),
      // The tip lies on the time axis, where it covers no value. The caption has the values.
      this.pointer.title === this.title && h('svg', { x, y: '100%' }, h('foreignObject', { x: isOnLeft ? -196 : -4, y: 2, width: 200, height: 30 },
        h('div', { class: isOnLeft ? 'tip left' : 'tip' }, this.timeText())))])
  }

  show () {
    const { title, lines, lastIndex, index } = this
    const spoken = `${this.timeText()}: ${lines.map(line => `${line.name ?? ''} ${this.valueText(line)}`.trim()).join(', ')}`
    return h('figure', { class: 'graph', 'data-key': `graph ${title}` },
      h('figcaption', null, h('span', null, title), lines.map(line => h('span', { class: line.values[index] === null ? 'reading quiet' : 'reading' },
        line.name && h('span', { class: `legend of-${line.kind}` }, line.name, ' '), this.valueText(line)))),
      h('div', { class: 'plot', tabindex: 0, role: 'slider', 'aria-label': title, 'aria-valuemin': 0, 'aria-valuemax': lastIndex, 'aria-valuenow': index,
        'aria-valuetext': spoken, ...this.pointer.handlersOf(title) },
      h('svg', { class: 'chart', 'aria-hidden': 'true' }, this.axes(),
        h('svg', { viewBox: `0 0 ${lastIndex} 100`, preserveAspectRatio: 'none' }, this.gaps(), lines.map(line => curveOf(line, this.ticks.at(-1)))),
        this.cursor())))
  }
}
