// The patient's enrolled fingers. A new one comes from the front desk's screen, or on a computer from pictures.
import { useState } from "preact/hooks";
import { inBrowser, upload } from "../api.ts";
import { Button, Details, Dialog, FileField, Form, Select, useWork, WorkNews } from "../parts/index.ts";
import { ScanButton } from "../parts/scan_button.tsx";
import { textIn } from "../text_in_file.ts";
import { allFingers, type Lock, lockName, lockOptions } from "../words/locks.ts";
import { say } from "../words/patient.ts";
import { say as sayTouches } from "../words/touches.ts";
import { ConfirmedChange, Pending, type Setup } from "./lock_change.tsx";
import { call } from "./operations.ts";

export function Fingers({ status, onChange }: Setup) {
  const [hasPictures, setHasPictures] = useState(false);
  const work = useWork();
  const enrol = (text: string | Promise<string>) =>
    work.run(async () => {
      await call("emergency-finger", { code: await upload(new File([await text], "code")), replace: status.enrol_again, patience: 0 });
      await onChange();
    });
  const remove = (lock: Lock) => call("emergency-remove", { lock, patience: 0 }).then(onChange);
  return (
    <section class="year">
      <p>{say("fingers_why")}</p>
      {status.locks
        .filter((lock) => lock !== "card")
        .map((lock) => (
          <div key={lock} class="actions">
            <strong>{say("lock_enrolled", { lock: lockName(lock) })}</strong>
            {status.guarded_together && (
              <ConfirmedChange
                label={sayTouches("remove")}
                effect={say("remove_lock_why", { lock: lockName(lock) })}
                change={() => remove(lock)}
              />
            )}
          </div>
        ))}
      {work.isBusy && (
        <p class="loading" role="status">
          {say("finger_is_added")}
        </p>
      )}
      <WorkNews of={work} />
      <Pending status={status} />
      <div class="actions">
        <ScanButton onCode={enrol}>{say("add_finger")}</ScanButton>
        {!inBrowser && <Button onPress={() => setHasPictures(true)}>{say("have_pictures")}</Button>}
      </div>
      <Details summary={say("no_camera")}>
        <FileField label={say("photo_of_code")} hint={say("photo_of_code_hint")} onFiles={([photo]) => photo && enrol(textIn(photo))} />
      </Details>
      {hasPictures && <PicturesDialog status={status} onChange={onChange} onClose={() => setHasPictures(false)} />}
    </section>
  );
}

function PicturesDialog({ status, onChange, onClose }: Setup & { onClose: () => void }) {
  const [files, setFiles] = useState<File[]>([]);
  const [finger, setFinger] = useState<Lock>("right-index");
  const enrol = async () => {
    const scan = await Promise.all(files.map((file) => upload(file)));
    await call("biometrics-enrol", { scan, finger, replace: status.enrol_again });
    onClose();
    await onChange();
  };
  return (
    <Dialog title={say("add_finger")} onClose={onClose}>
      <Form send={say("set_up")} onSend={enrol}>
        <Select label={sayTouches("which_finger")} value={finger} options={lockOptions(allFingers)} onValue={setFinger} />
        <FileField label={sayTouches("pictures")} hint={say("four_pictures")} multiple required onFiles={setFiles} />
      </Form>
    </Dialog>
  );
}
