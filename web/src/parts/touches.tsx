// Gathers touches of one finger, from pictures or from the USB reader. The program judges each at once.
import { useEffect, useRef } from "preact/hooks";
import { upload } from "../api.ts";
import type { DoctorOperations } from "../api_types.ts";
import { bytesOf } from "../doctor/identity.ts";
import { say } from "../words/touches.ts";
import { useWork, WorkNews } from "./button.tsx";
import { FileField } from "./form.tsx";

type TouchOperation = DoctorOperations["finger-touch"];

interface Input {
  touches: readonly File[];
  wanted: number;
  onTouches: (touches: File[]) => void;
  judge: (input: TouchOperation["input"]) => Promise<Pick<TouchOperation, "report">>;
}

const scanFileBytes = 512;
// The reader is on the computer that runs the program.
const isReaderHere = () => ["127.0.0.1", "localhost", "[::1]"].includes(location.hostname);

async function unlessAmong(known: readonly File[], touch: File): Promise<File> {
  const [content, ...others] = await Promise.all([touch, ...known].map((one) => one.text()));
  if (others.some((other) => other === content)) throw new Error(say("same_touch"));
  return touch;
}

export function TouchesField({ touches, wanted, onTouches, judge }: Input) {
  const work = useWork();
  const judged = async (picture?: File): Promise<File> => {
    if (picture?.size === scanFileBytes) return picture;
    const { report } = await judge(picture ? { picture: await upload(picture) } : {});
    return new File([bytesOf(report.png) ?? ""], picture?.name ?? "reader.png", { type: "image/png" });
  };
  const add = (pictures: (File | undefined)[]) =>
    work.run(async () => {
      const good: File[] = [];
      const poor: string[] = [];
      for (const picture of pictures) {
        await judged(picture)
          .then((touch) => unlessAmong([...touches, ...good], touch))
          .then(
            (touch) => good.push(touch),
            (reason: Error) => poor.push(picture ? `${picture.name}: ${reason.message}` : reason.message),
          );
      }
      onTouches([...touches, ...good]);
      if (poor.length > 0) throw new Error(poor.join("\n"));
    });
  return (
    <>
      {isReaderHere() && (
        <div class="actions">
          <button type="button" aria-disabled={work.isBusy} onClick={() => add([undefined])}>
            {say("from_reader")}
          </button>
        </div>
      )}
      <FileField key={touches.length} label={say("pictures")} hint={say("pictures_hint")} multiple onFiles={add} />
      <WorkNews of={work} />
      <p role="status">{work.isBusy ? say("checking") : say("counted", { n: touches.length, wanted })}</p>
      {touches.length > 0 && (
        <ul class="touches">
          {touches.map((touch, i) => (
            <li key={touch}>
              {touch.size === scanFileBytes ? touch.name : <Thumbnail of={touch} label={say("touch", { n: i + 1 })} />}
              <button
                type="button"
                class="plain"
                aria-label={say("drop_touch", { n: i + 1 })}
                onClick={() => onTouches(touches.filter((one) => one !== touch))}
              >
                {say("remove")}
              </button>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Thumbnail({ of: picture, label }: { of: File; label: string }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    void createImageBitmap(picture, { resizeWidth: 192, resizeQuality: "high" }).then((bitmap) => {
      if (!canvas.current) return;
      canvas.current.width = bitmap.width;
      canvas.current.height = bitmap.height;
      canvas.current.getContext("2d")?.drawImage(bitmap, 0, 0);
    });
  }, [picture]);
  return <canvas ref={canvas} role="img" aria-label={label} />;
}
