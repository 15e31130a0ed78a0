// What all forms and lists have in common: the state of their last action, one action for each click, and the focus.
'use strict'

let lastActionCount = 0

/**
 * The last action of a form or a list. Its line tells that the action runs, and then its result or its failure.
 *
 *     last = new LastAction()
 *     restore = () => this.last.run(() => post(path, body).then(() => 'Restored'), { busy: 'Restoring…' })
 *     show = () => [button('Restore', this.restore), this.last.show()]
 */
class LastAction {
  id = `action-${lastActionCount++}`
  isBusy = false
  line = null

  /** Returns a button that helps after the last failure. */
  remedy = null

  /** @param onchange shows the line anew */
  constructor (onchange = () => redraw()) {
    this.onchange = onchange
  }

  /**
   * Runs a step, unless another one runs. Returns false if the step has failed or was not run.
   * @param step reads the form, and returns the words for its result
   * @param busy the words while the step runs
   * @param silence the words if the broker does not respond. For a change, they say that it may have been made
   * @param remedy gets a failure, and may return a button for it
   */
  async run (step, { busy, silence, remedy } = {}) {
    if (this.isBusy) return false
    Object.assign(this, { isBusy: true, remedy: null })
    this.#tell(busy && quiet(busy))
    let words
    let hasFailed = false
    try {
      words = await step()
    } catch (failure) {
      words = h('span', { class: 'bad', role: 'alert' }, plain(explain(failure, silence)))
      hasFailed = true
      this.remedy = () => remedy?.(failure)
    }
    this.isBusy = false
    this.#tell(words)
    if (words) document.getElementById(this.id)?.scrollIntoView({ block: 'nearest' })
    return !hasFailed
  }

  /** Forgets a result, when the user turns to something else. */
  clear () {
    if (!this.isBusy) Object.assign(this, { line: null, remedy: null })
  }

  #tell (words) {
    this.line = words ? h('span', null, words) : null
    this.onchange()
  }

  show = () => h('p', { id: this.id, class: 'last', role: 'status' }, this.line?.cloneNode(true), this.remedy?.())
}

/** A failure that the page finds in a form, before it asks the broker. */
const wrongInput = message => Object.assign(new Error(message), { isAnswer: true })

/** The second half of a double click presses no button, unless it is for paging. It may come after the first has had its effect. */
addEventListener('click', event => {
  if (event.detail < 2 || !event.target.closest('button:not(.paging)')) return
  event.preventDefault()
  event.stopPropagation()
}, true)

/** Nor does a key that is held down. */
addEventListener('keydown', event => {
  if (event.repeat && event.key === 'Enter' && event.target.closest('input, select, button:not(.paging)')) event.preventDefault()
})

/** Changes the page, and keeps the focus on its element. If that has gone, the nearest element around it gets the focus. */
function keepingFocus (change) {
  const around = []
  for (let element = document.activeElement; element && element !== document.body; element = element.parentElement) around.push(element)
  change()
  for (const element of around.filter(one => one.isConnected)) {
    if (element !== around[0] && !element.hasAttribute('tabindex')) element.tabIndex = -1
    element.focus({ preventScroll: true })
    if (document.activeElement === element) return
  }
}
