// The dialog of a change: a form, then the broker's preview, then the user's confirmation.
'use strict'

let changedAt = 0

/** Settings are asked for now and then, and more often after a change, which takes a moment to reach each broker. */
const areSettingsDue = askedAt => Date.now() > askedAt + 10 * INTERVAL_MS || askedAt < changedAt + 2 * INTERVAL_MS

/** Tells the outcome of a change, above the page. */
const announce = (...words) => document.getElementById('outcome').replaceChildren(h('p', null, words))

/** A button that opens the dialog of a change. Left out unless changes are switched on. */
const offer = (text, change) => (canChange() ? button(text, () => new Dialog(text, change()).open()) : null)

/** Says that a start will undo a removal. */
const declaredNote = change => h('span', { class: 'warning' }, `The next start brings this back${change.returnsWith ?? ''}, since the settings `, h('code', null, 'ottla.provision.*'),
  ' declare it. To remove it for good, take it out there on all brokers.')

/**
 * A change has the `path` of its requests, the `verb` of its confirmation, and these functions:
 * `fields` makes the form's content, `adjust` (if any) updates it after input, `wish` reads it,
 * `preview` shows the broker's plan, and `outcome` says what was done. A change that ends its page names the `next` one.
 * Such a change has a red button, like one that `isFinal`. `secrets` (if any) reads the fields that only the confirmation sends.
 * `returnsWith` (if any) tells how a declared thing returns after its removal. `isRisky` (if any) tells if a plan's confirmation says "anyway".
 */
class Dialog {
  isBusy = false

  constructor (title, change) {
    this.change = change
    this.form = h('form', { onsubmit: this.preview, oninput: this.adjust })
    this.plan = h('div', { class: 'plan', tabindex: -1, hidden: true })
    this.problem = h('p', { class: 'bad', role: 'alert' })
    this.element = h('dialog', { 'aria-labelledby': 'change', onclose: () => this.element.remove() },
      h('h2', { id: 'change' }, title, ' ', quiet(change.subject)), this.problem, this.form, this.plan)
  }

  open () {
    const buttons = h('p', { class: 'actions' }, button('Cancel', () => this.element.close()))
    this.form.append(buttons)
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
      // The plan goes back as the same text. JavaScript would round its largest numbers.
      const plan = await post(this.change.path, JSON.stringify(this.change.wish(this.form.elements)))
      const shown = JSON.parse(plan)
      // Neither the second half of a double click nor a key that is held down may confirm.
      const confirm = h('button', { type: 'button', class: this.change.next || this.change.isFinal ? 'main final' : 'main', onclick: click => { click.detail < 2 && this.apply(plan) } },
        this.change.verb, (shown.declared || this.change.isRisky?.(shown)) && ' anyway')
      this.plan.replaceChildren(h('p', null, shown.declared && declaredNote(this.change)), ...this.change.preview(shown),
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
    }, 'The broker did not respond. The change may have been made: look before you try again.')
  }

  /** Runs one step at a time. After a failure, the user is back at the form. */
  async attempt (step, silence) {
    if (this.isBusy) return
    this.element.ariaBusy = this.isBusy = true
    this.problem.textContent = ''
    try {
      await step()
    } catch (failure) {
      this.problem.textContent = plain(explain(failure, silence))
      this.element.open ? this.showForm() : announce(h('span', { class: 'bad' }, this.problem.textContent))
    } finally {
      this.element.ariaBusy = this.isBusy = false
    }
  }
}
