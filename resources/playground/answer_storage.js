// SPDX-License-Identifier: GPL-3.0-or-later
/// <reference path="types.d.ts" />
// Lesson answers in the browser's local storage.

const answersKey = 'ringside-answers-1';

/** @returns {StoredAnswers} empty if storage is blocked or damaged */
function loadAnswers() {
  try {
    const { student, book, lessons } = JSON.parse(localStorage.getItem(answersKey) ?? '');
    return { student: { id: String(student.id), name: String(student.name) }, book: [...book], lessons: { ...lessons } };
  } catch {
    return { student: { id: '', name: '' }, book: [], lessons: {} };
  }
}

/** @type {Shell['store']} */
function storeAnswers(answers) {
  try {
    if (answers) localStorage.setItem(answersKey, JSON.stringify(answers)); else localStorage.removeItem(answersKey);
    return true;
  } catch {
    return false;
  }
}
