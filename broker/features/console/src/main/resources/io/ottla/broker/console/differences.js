// Compares two texts line by line. The work is bounded, whatever they hold.
'use strict'

/** The most pairs of lines to compare. Past it, all lines between the first and the last change count as changed. */
const PAIRS_MAX = 4000000

/** The unchanged lines that are shown on each side of a change. */
const NEARBY = 3

/** For each i and j, the length of the longest common subsequence of the lines from i on and those from j on. */
function commonLengths (before, after) {
  const lengths = Array.from({ length: before.length + 1 }, () => new Uint16Array(after.length + 1))
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      lengths[i][j] = before[i] === after[j] ? lengths[i + 1][j + 1] + 1 : Math.max(lengths[i + 1][j], lengths[i][j + 1])
    }
  }
  return lengths
}

/** The steps from one list to the other: ' ' keeps an item, '-' removes one and '+' adds one. */
function stepsBetween (before, after) {
  const pairs = before.length * after.length
  if (pairs === 0 || pairs > PAIRS_MAX) return '-'.repeat(before.length) + '+'.repeat(after.length)
  const lengths = commonLengths(before, after)
  let steps = ''
  for (let [i, j] = [0, 0]; i < before.length || j < after.length;) {
    const removes = j === after.length || (i < before.length && lengths[i + 1][j] >= lengths[i][j + 1])
    const step = before[i] === after[j] ? ' ' : removes ? '-' : '+'
    steps += step
    i += step !== '+'
    j += step !== '-'
  }
  return steps
}

/** All lines of both texts, each with its `sign`. A comma at a line's end is no change, since JSON's last item lacks it. */
function comparedLines (oldText, newText) {
  const [oldLines, newLines] = [oldText.split('\n'), newText.split('\n')]
  const [before, after] = [oldLines, newLines].map(lines => lines.map(line => line.replace(/,$/, '')))
  const shorter = Math.min(before.length, after.length)
  let [first, last] = [0, 0]
  while (first < shorter && before[first] === after[first]) first++
  while (first + last < shorter && before.at(-1 - last) === after.at(-1 - last)) last++
  const middle = lines => lines.slice(first, lines.length - last)
  let [i, j] = [0, 0]
  return Array.from(' '.repeat(first) + stepsBetween(middle(before), middle(after)) + ' '.repeat(last), sign => {
    const text = sign === '-' ? oldLines[i] : newLines[j]
    i += sign !== '+'
    j += sign !== '-'
    return { sign, text }
  })
}

/** The changed lines and those near them. Each run of other lines becomes their number, `skipped`. Empty without a change. */
function differences (oldText, newText) {
  const lines = comparedLines(oldText, newText)
  const isChanged = line => line.sign !== ' '
  const rows = []
  lines.forEach((line, index) => {
    if (lines.slice(Math.max(0, index - NEARBY), index + NEARBY + 1).some(isChanged)) rows.push(line)
    else if (rows.at(-1)?.skipped) rows.at(-1).skipped++
    else rows.push({ skipped: 1 })
  })
  return lines.some(isChanged) ? rows : []
}
