// SPDX-License-Identifier: GPL-3.0-or-later
// What the playground uses of the player in resources/page. Both share one function scope with `page` and `shell`.
/// <reference path="types.d.ts" />

declare const shell: Shell;
declare const page: { hues: number[]; host: object; lesson: any; links: string[] };
declare const say: Record<string, string>;

declare class SvgPen {
  constructor(width: number, height: number);
  root: SVGSVGElement;
  result?: string;
  add(name: string, attributes: object, parent: SVGElement): SVGElement;
  fill(path: string, colour: string, alpha?: number): SVGElement;
  stroke(path: string, colour: string, width?: number, dash?: string): void;
  text(text: string, x: number, y: number, size: number, colour: string, bold?: boolean, align?: string): void;
}
declare class Run {
  constructor(data: RunData, place: number);
  place: number; hue: number; short: string; length: number; count: number; accuracy: boolean; handsIn: boolean;
  workers: number; learning: unknown[];
  colours: Record<string, string>;
  rounds: { number: number; begin: number; length: number }[];
  stage: { stateKey: number[] };
  scenes: { keyElement(item: number): Element };
  roundAt(index: number): object;
}
declare class Stage {
  constructor(run: Run, card: Node);
  card: HTMLElement;
  canvas: HTMLElement;
  nodeAt(event: MouseEvent): number;
  take(run: Run): void;
  print(): [HTMLElement, SvgPen];
}
declare class LearningPlayer {
  constructor(data: object);
  canvas: HTMLCanvasElement;
}
type Area = { left: number; right: number; top: number; bottom: number };
type ChartKey = [string, (pen: SvgPen, x: number, y: number) => void][];
type ChartTab = { id: string; name: string; draw(): void };
type Chart = (width: number, height: number) => SvgPen;

declare let runs: Run[], lead: Run, index: number, moment: number, lanes: unknown, learning: unknown, zoom: number, playing: boolean;
declare let colour: Record<string, string>, book: Entry[];
declare const recorded: Run[], stages: Stage[], calm: MediaQueryList, font: string, student: StoredAnswers['student'];
declare const chartTabs: { wanted: string; shown: string; onChoose(): void; show(tabs: ChartTab[]): void };

declare function mergedBook(known: Entry[], more: Entry[]): Entry[];
declare function showStudent(): void;
declare function $(id: string): HTMLElement;
declare function fill(text: string, ...values: unknown[]): string;
declare function setText(element: Element, text: string): void;
declare function begin(start: () => void): void;
declare function setTheme(): void;
declare function play(on: boolean): void;
declare function show(index: number, moment: number): void;
declare function openingMoment(): number;
declare function drawMoment(): void;
declare function putFittedChart(id: string, chart: Chart): void;
declare function epochsTab(): ChartTab[];
declare function learningTab(title?: string, chart?: Chart): ChartTab;
declare function spreadLabels(wanted: number[], spacing: number, area: Area): number[];

declare function widthOf(text: string, size: number, bold: boolean): number;
declare function line(x1: number, y1: number, x2: number, y2: number): string;
declare function poly(points: number[][]): string;
declare function disc(x: number, y: number, radius: number): string;
declare function box(x: number, y: number, width: number, height: number, radius?: number): string;
declare function timelineHeight(): number;
declare function paintTimeline(pen: SvgPen, index: number, width: number): unknown;
declare function saveText(name: string, text: string, type: string): void;
declare function variantOf(id: string): number;
declare function fitted(text: string, size: number, bold: boolean, room: number): string;
declare function wrapped(text: string, size: number, bold: boolean, room: number): string[];
declare function announce(text: string): void;
declare function notice(text: string): void;
