// A tone that a session plays to its tab, or records from the tab's microphone.
import { writeFileSync } from "node:fs";

export const [PITCH, RATE] = [440, 44_100];

// A shell line that prints it for ever, as one channel of 16 bits.
export const TONE = `python3 -c '
import array, math, sys
second = array.array("h", (int(16000 * math.sin(math.tau * ${PITCH} * at / ${RATE})) for at in range(${RATE})))
while True: sys.stdout.buffer.write(second)
' 2>/dev/null`;

// A shell line that prints the pitch of the loudest second of such samples, by its zero crossings.
export const PITCH_OF = `python3 -c '
import array, sys
levels = array.array("h", sys.stdin.buffer.read())
parts = (levels[at:at + ${RATE}] for at in range(0, len(levels) + 1, ${RATE} // 2))
second = max(parts, key=lambda part: sum(map(abs, part)))
print(sum(before < 0 <= level for before, level in zip(second, second[1:])) if max(second, default=0) > 500 else 0)'`;

// Returns the arguments with which Chromium takes the tone for its microphone.
export function fakeMicrophone() {
  const file = `${process.env.LAB_LOG}.wav`;
  const samples = Int16Array.from({ length: RATE }, (_, at) => 16_000 * Math.sin(2 * Math.PI * PITCH * at / RATE));
  const fields = (...values) => Buffer.from(Uint32Array.from(values).buffer);
  writeFileSync(file, Buffer.concat([Buffer.from("RIFF"), fields(36 + samples.byteLength), Buffer.from("WAVEfmt "),
    fields(16, 0x10001, RATE, 2 * RATE, 0x100002), Buffer.from("data"), fields(samples.byteLength),
    Buffer.from(samples.buffer)]));
  return ["--use-fake-device-for-media-stream", `--use-file-for-fake-audio-capture=${file}`];
}

// Runs in the page: keeps the tracks of the microphone, whose steady tone the browser would take for noise.
export function hearPlainly() {
  const ask = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
  globalThis.tracks = [];
  navigator.mediaDevices.getUserMedia = async () => {
    const stream = await ask({ audio: { noiseSuppression: false, echoCancellation: false, autoGainControl: false } });
    globalThis.tracks.push(...stream.getTracks());
    return stream;
  };
}

// Runs in the page: adds up the seconds of played samples that are audible and, by their zero crossings, of this pitch.
export function listenFor(pitch) {
  const { start } = AudioBufferSourceNode.prototype;
  globalThis.secondsHeard = 0;
  AudioBufferSourceNode.prototype.start = function (when) {
    const levels = this.buffer.getChannelData(0);
    const periods = levels.filter((level, at) => level >= 0 && levels[at - 1] < 0).length;
    if (Math.abs(periods - pitch * this.buffer.duration) <= 1 && levels.some((level) => level > 0.1)) {
      globalThis.secondsHeard += this.buffer.duration;
    }
    start.call(this, when);
  };
}
