// Shows and replaces the privacy notice that patients read under Help.
import { useState } from "preact/hooks";
import { upload } from "../api.ts";
import { Button, Card, Details, Dialog, FileField, Form, Troubles } from "../parts/index.ts";
import { say } from "../words/privacy_notice.ts";
import { useMay } from "./account.ts";
import { call, useReport } from "./operations.ts";

export function PrivacyNoticeCard() {
  const { report, error, again } = useReport("privacy-notice", {});
  const [files, setFiles] = useState<{ en?: File; zh?: File }>();
  const mayPublish = useMay("publish-privacy-notice");
  if (!report) return <Troubles of={{ error }} />;
  const publish = async () => {
    await call("publish-privacy-notice", { file: files?.en && (await upload(files.en)), "file-zh": files?.zh && (await upload(files.zh)) });
    await again();
    setFiles(undefined);
  };
  return (
    <Card title={say("title")} actions={mayPublish && <Button onPress={() => setFiles({})}>{say("upload")}</Button>}>
      {report.paragraphs.length === 0 ? (
        <p>{say("missing")}</p>
      ) : (
        <Details summary={say("read")}>
          {report.paragraphs.map((text) => (
            <p dir="auto">{text}</p>
          ))}
        </Details>
      )}
      {files && (
        <Dialog title={say("title")} onClose={() => setFiles(undefined)}>
          <Form send={say("publish")} onSend={publish}>
            <p>{say("how")}</p>
            <FileField label={say("english")} accept=".txt" onFiles={([en]) => setFiles({ ...files, en })} />
            <FileField label={say("chinese")} accept=".txt" onFiles={([zh]) => setFiles({ ...files, zh })} />
          </Form>
        </Dialog>
      )}
    </Card>
  );
}
