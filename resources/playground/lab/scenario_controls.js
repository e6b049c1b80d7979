// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="../player.d.ts" />

/** The lists and sliders that the engine describes. */
class ScenarioControls {
  /** @type {Map<string, {input: HTMLInputElement | HTMLSelectElement, output: HTMLOutputElement, options: string[]}>} */
  #controls = new Map();

  /**
   * @param {Control[]} controls
   * @param {(control: string, index: number) => void} onChange
   */
  constructor(controls, onChange) {
    for (const { id, label, slider } of controls) {
      const field = document.createElement('div'), name = document.createElement('label'), output = document.createElement('output');
      const input = slider ? Object.assign(document.createElement('input'), { type: 'range' }) : document.createElement('select');
      const control = { input, output, options: /** @type {string[]} */ ([]) };
      name.textContent = label;
      name.htmlFor = input.id = `control-${id}`;
      output.setAttribute('aria-hidden', 'true'); // the slider has it as aria-valuetext
      field.className = slider ? 'field slider' : 'field';
      field.append(name, output, input);
      $('fields').append(field);
      input.addEventListener(slider ? 'input' : 'change', () => {
        if (slider) output.textContent = control.options[+input.value];
        onChange(id, +input.value);
      });
      this.#controls.set(id, control);
    }
  }

  /** @param {Control[]} controls */
  show(controls) {
    for (const { id, options, groups, index: selected, text, hidden } of controls) {
      const control = this.#controls.get(id);
      if (!control) continue;
      const { input, output } = control;
      control.options = options;
      input.parentElement?.toggleAttribute('hidden', hidden);
      if (input instanceof HTMLSelectElement) {
        const own = selected < 0 ? [Object.assign(new Option(text, '-1'), { disabled: true })] : [];
        const items = options.map((option, i) => new Option(option, String(i)));
        const grouped = [...new Set(groups)].map(label => {
          const group = Object.assign(document.createElement('optgroup'), { label });
          group.append(...items.filter((_, i) => groups[i] === label));
          return group;
        });
        input.replaceChildren(...own, ...(groups.length ? grouped : items));
      } else {
        input.max = String(options.length - 1);
        input.style.setProperty('--done', `${100 * selected / (options.length - 1)}%`);
        input.setAttribute('aria-valuetext', text);
        output.textContent = text;
      }
      input.value = String(selected);
    }
  }
}
