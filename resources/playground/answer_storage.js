// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="types.d.ts" />
// Lesson answers in the browser's local storage, or else in the tab's history entry, which survives a reload.

const answersKey = 'ringside-answers-1';

/** @returns {string} */
function storedAnswersText() {
  try {
    return history.state?.answers ?? localStorage.getItem(answersKey) ?? '';
  } catch {
    return '';
  }
}

/** @returns {StoredAnswers} empty if nothing is stored or it is damaged */
function loadAnswers() {
  try {
    const { student, book, lessons } = JSON.parse(storedAnswersText());
    for (const entry of book) // earlier releases did not store the ID with an answer
      if (entry.act === 'transfer') entry.origin ??= { student: String(student.id) };
    return { student: { id: String(student.id), name: String(student.name) }, book: [...book], lessons: { ...lessons } };
  } catch {
    return { student: { id: '', name: '' }, book: [], lessons: {} };
  }
}

/** @type {Shell['store']} */
function storeAnswers(answers) {
  try {
    if (answers) localStorage.setItem(answersKey, JSON.stringify(answers)); else localStorage.removeItem(answersKey);
    if (history.state?.answers) history.replaceState(null, '');
    return true;
  } catch {
    history.replaceState(answers && { answers: JSON.stringify(answers) }, '');
    return false;
  }
}
