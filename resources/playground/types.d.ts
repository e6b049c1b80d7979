// SPDX-License-Identifier: GPL-3.0-or-later
// The engine's answers (views/playground), and what boot.js hands to the two kinds of page.

interface Control { id: string; label: string; slider: boolean; hidden: boolean; options: string[]; values: number[]; groups: string[]; index: number; text: string; axis: string; questions: number }
interface LayoutRow {
  index: number; name: string; details: string; selected: boolean; tooBig: boolean;
  memory: number[]; memoryText: string; verdict: string; time: number[]; timeText: string;
}
interface LayoutsData { answer: string; remark: string; capacity: number; capacityText: string; memoryParts: string[][]; timeParts: string[][]; rows: LayoutRow[] }
interface BaselineLinks { baseline?: string; undone?: string; rival?: string; fixed?: string; rate?: string }
interface EditedScenario extends BaselineLinks { link: string; choices: string; workload: string; name: string; notes: string; warnings: string; trainable: boolean; prefersBars: boolean; controls: Control[]; layouts: LayoutsData | null }
interface RunData { scenes?: object; name: string; short: string; rounds: [number, number, number][]; count: number; unit: number }
interface RunAnswer {
  page: RunData; hue: number; complete: boolean; summary: string; offer?: { text: string; request: EditRequest }; extent: string; calculation: string;
  settings: string; time: RunTime; epochs: string[]; nodes: string[];
}
interface RunTime { seconds: number; shares: number[] }
interface TriedRow extends BaselineLinks { scenario: string; choices?: string; time?: RunTime; isFinal?: boolean }
interface TriedAnswer { headline: [string, string, string]; sides?: string[]; tag: string; note: string; caption: string; rows: { name: string; time: string; bar: number[] }[] }
interface CurveData {
  title: string; source: string; axis: string; conclusion: string; details: string; note: string; settings: string; pending: boolean; version: number;
  xTicks: [number, string][]; yTicks: [number, string][]; cursor?: [number, string]; limit: [number, string] | null; marks: [number, number, string][];
  series: { name: string; label?: string; hue: number; dashed: boolean; faint?: boolean; points: [number, number, boolean, number, number?, string?][] }[];
  range?: number[]; simulated?: boolean; axisPath?: string; axes?: [string, string][]; answer?: string; reason?: string;
  recorded?: { points: [string, number, number][]; note: string } | null;
  tried?: [string, number][]; answersQuestion?: boolean; previous?: number[][]; crossings?: [number, number, string][];
}
interface PriceAnswer { text: string; explanation?: string; missing: string[]; isLong?: boolean; chart?: CurveData | null; offer?: RunAnswer['offer']; picture?: object; cause?: string }
type EditRequest = BaselineLinks & { control?: string; index?: number; value?: number; option?: string; typed?: string; set?: string; scenario?: string; baselineEntry?: number; choices?: string; layout?: number; slow?: number };
interface Change {
  /** None if only the scenarios on screen are rearranged. */
  request?: EditRequest;
  /** Starts the message if the engine refuses it. */
  failure: string;
  continues: boolean;
  onApplied?(): void;
}
interface Slot { scenario: EditedScenario; run: RunAnswer; effort: 'quick' | 'full' | 'train' }
interface LessonRuns { runs: RunData[]; scenes: object; hues: number[]; palette: number[]; places: number[]; links: string[] }
interface Entry { lesson: string; act: string }
interface StoredAnswers {
  student: { id: string; name: string };
  book: Entry[];
  lessons: Record<string, { sha256: string; step: number; variant?: number }>;
}
interface Engine {
  ask(request: object, onProgress?: (done: number) => void): Promise<any>;
  cancel(): void;
}
interface Shell {
  engine: Engine;
  startEngine(): Engine;
  address: URLSearchParams;
  /** Shows `address` in the browser, unless another page is about to open. */
  saveAddress(): void;
  navigate(changes: Record<string, string | null>): void;
  showError(text: string): void;
  loadSlot(request: object): Promise<Slot>;
  slots: Slot[];
  stored: StoredAnswers;
  /** Returns false if the browser does not allow storage. */
  store(answers: StoredAnswers | null): boolean;
  loadAnswers(): StoredAnswers;
}
