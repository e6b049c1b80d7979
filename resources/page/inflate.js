// SPDX-License-Identifier: GPL-3.0-or-later OR MIT
/** Raw deflate (RFC 1951), so that the page also works in browsers without DecompressionStream. */
function inflate(source, size) {
  const out = new Uint8Array(size);
  let at = 0, bits = 0, held = 0, end = 0;
  const take = count => {
    while (held < count) { bits |= source[at++] << held; held += 8; }
    const value = bits & ((1 << count) - 1);
    bits >>>= count; held -= count;
    return value;
  };
  const codeOf = lengths => {
    const count = new Uint16Array(16), offset = new Uint16Array(16), symbol = new Uint16Array(lengths.length);
    for (const length of lengths) count[length]++;
    count[0] = 0;
    for (let i = 1; i < 15; ++i) offset[i + 1] = offset[i] + count[i];
    lengths.forEach((length, i) => { if (length) symbol[offset[length]++] = i; });
    return { count, symbol };
  };
  const next = code => {
    for (let length = 1, value = 0, first = 0, index = 0; length < 16; ++length) {
      value |= take(1);
      const count = code.count[length];
      if (value - count < first) return code.symbol[index + value - first];
      index += count; first = (first + count) << 1; value <<= 1;
    }
    throw new Error('damaged data');
  };
  const table = (start, group) => { // bases and extra bits of lengths and distances
    const base = [], extra = [];
    for (let i = 0, value = start; i < 30; ++i) {
      const more = Math.max(0, (i / group | 0) - 1);
      base.push(value); extra.push(more); value += 1 << more;
    }
    return { base, extra };
  };
  const far = table(1, 2), long = table(3, 4);
  long.base[28] = 258; long.extra[28] = 0;
  const fixed = Array.from({ length: 288 }, (_, i) => i < 144 ? 8 : i < 256 ? 9 : i < 280 ? 7 : 8);
  const order = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];
  const dynamic = () => {
    const literals = take(5) + 257, distances = take(5) + 1, lengths = new Array(19).fill(0);
    for (let i = 0, n = take(4) + 4; i < n; ++i) lengths[order[i]] = take(3);
    const code = codeOf(lengths), all = [];
    while (all.length < literals + distances) {
      const symbol = next(code);
      if (symbol < 16) { all.push(symbol); continue; }
      const value = symbol === 16 ? all[all.length - 1] : 0;
      let times = symbol === 16 ? 3 + take(2) : symbol === 17 ? 3 + take(3) : 11 + take(7);
      while (times--) all.push(value);
    }
    return [codeOf(all.slice(0, literals)), codeOf(all.slice(literals))];
  };
  for (let last = 0; !last;) {
    last = take(1);
    const type = take(2);
    if (type === 0) {
      bits = held = 0;
      const length = source[at] | source[at + 1] << 8;
      out.set(source.subarray(at + 4, at + 4 + length), end);
      at += 4 + length; end += length;
      continue;
    }
    const [literal, distance] = type === 2 ? dynamic() : [codeOf(fixed), codeOf(new Array(30).fill(5))];
    for (let symbol; (symbol = next(literal)) !== 256;) {
      if (symbol < 256) { out[end++] = symbol; continue; }
      let length = long.base[symbol - 257] + take(long.extra[symbol - 257]);
      const code = next(distance), back = far.base[code] + take(far.extra[code]);
      for (; length; --length, ++end) out[end] = out[end - back];
    }
  }
  return out;
}

const packed = document.getElementById('ringside-rounds').textContent.trim().split(' ');
const bytes = Uint8Array.from(atob(packed[1]), letter => letter.charCodeAt(0));
const page = JSON.parse(new TextDecoder().decode(inflate(bytes, +packed[0])));
