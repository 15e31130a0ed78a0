// The dialog of a change: a form, then the broker's preview, then the user's confirmation.
'use strict'

let changedAt = 0

/** Settings are asked for now and then, and more often after a change, which takes a moment to reach each broker. */
const areSettingsDue = askedAt => Date.now() > askedAt + 10 * INTERVAL_MS || askedAt < changedAt + 2 * INTERVAL_MS

/** Tells the outcome of a change, above the page. */
function announce (...words) {
  const outcome = document.getElementById('outcome')
  outcome.replaceChildren(h('p', null, words))
  if (words.length > 0) outcome.scrollIntoView({ block: 'nearest' })
}

/** A button that opens the dialog of a change. Left out unless changes are switched on. */
const offer = (text, change) => (canChange() ? button(text, () => new Dialog(text, change()).open()) : null)

/** Says that a start will undo a removal. */
const declaredNote = change => h('span', { class: 'warning' }, `The next start brings this back${change.returnsWith ?? ''}, since the settings `, h('code', null, 'ottla.provision.*'),
  ' declare it. To remove it for good, take it out there on all brokers.')

/**
 * A change has the `path` of its requests, the `verb` of its confirmation, and these functions:
 * `fields` makes the form's content, `adjust` (if any) updates it after input, `wish` reads it,
 * `preview` shows the broker's plan for that wish, and `outcome` says what was done. A change that ends its page names the `next` one.
 * Such a change has a red button, like one that `isFinal`. `secrets` (if any) reads the fields that only the confirmation sends.
 * `returnsWith` (if any) tells how a declared thing returns after its removal.
 * A slow change has words for while it is `busy`, and for the `silence` after which the page stops waiting.
 * The dialog itself shows a plan's `warnings`, and its confirmation then says "anyway". So it does if `isRisky` (if any) holds for the plan.
 */
class Dialog {
  last = new LastAction(() => {
    this.element.ariaBusy = this.last.isBusy
    this.state.replaceChildren(this.last.show())
  })

  constructor (title, change) {
    this.change = change
    this.form = h('form', { onsubmit: this.preview, oninput: this.adjust })
    this.plan = h('div', { class: 'plan', tabindex: -1, hidden: true })
    this.state = h('div')
    this.element = h('dialog', { 'aria-labelledby': 'change', onclose: this.remove },
      h('h2', { id: 'change' }, title, ' ', quiet(change.subject)), this.state, this.form, this.plan)
  }

  remove = () => {
    this.element.remove()
    // The button that opened the dialog may have gone meanwhile.
    if (document.activeElement === document.body) main.focus({ preventScroll: true })
  }

  open () {
    const buttons = h('p', { class: 'actions' }, button('Cancel', () => this.element.close()))
    this.form.append(buttons)
    announce()
    document.body.append(this.element)
    this.element.showModal()
    this.attempt(async () => {
      buttons.before(...await this.change.fields())
      buttons.append(h('button', { class: 'main' }, 'Preview'))
      this.adjust()
      this.showForm()
    })
  }

  adjust = event => { this.change.adjust?.(this.form.elements, event?.target) }

  showForm = () => {
    this.plan.hidden = true
    this.form.hidden = false
    this.form.elements[0].focus()
  }

  preview = event => {
    event.preventDefault()
    this.attempt(async () => {
      const wish = this.change.wish(this.form.elements)
      // The plan goes back as the same text. JavaScript would round its largest numbers.
      const plan = await post(this.change.path, JSON.stringify(wish))
      const shown = JSON.parse(plan)
      const { declared, warnings = [] } = shown
      const confirm = h('button', { type: 'button', class: this.change.next || this.change.isFinal ? 'main final' : 'main', onclick: () => this.apply(plan) },
        this.change.verb, (declared || warnings.length > 0 || this.change.isRisky?.(shown)) && ' anyway')
      this.plan.replaceChildren(h('p', null, declared && declaredNote(this.change)), ...this.change.preview(shown, wish),
        ...warnings.map(warning => h('p', { class: 'warning' }, plain(warning))),
        h('p', { class: 'actions' }, button('Back', this.showForm), confirm))
      this.form.hidden = true
      this.plan.hidden = false
      this.plan.focus()
    })
  }

  apply (plan) {
    this.attempt(async () => {
      const secrets = this.change.secrets?.(this.form.elements)
      const done = JSON.parse(await post(`${this.change.path}?apply`, secrets ? JSON.stringify({ ...JSON.parse(plan), ...secrets }) : plan))
      changedAt = Date.now()
      this.change.next && this.element.open ? goTo(this.change.next) : refresh()
      this.element.close()
      announce(this.change.outcome(done), done.declared && ['. ', declaredNote(this.change)])
    }, { busy: this.change.busy, silence: this.change.silence ?? 'The broker did not respond. The change may have been made: look before you try again.' })
  }

  /** Runs one step at a time. After a failure, the user is back at the form. */
  async attempt (step, words) {
    if (this.last.isBusy || await this.last.run(step, words)) return
    this.element.open ? this.showForm() : announce(this.last.line)
  }
}
