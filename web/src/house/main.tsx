// The page that every computer in a house opens first. Who is signed in finds here how he signs in, under /house.
import "./style.css";
import { render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button, Loading, Notice } from "../parts/index.ts";
import { Frame } from "../parts/shell.tsx";
import { say } from "../words/common.ts";
import { locale, onLanguage } from "../words/language.ts";
import { ask, type House, onSigned } from "./calls.ts";
import { Entrance, You } from "./sign_in.tsx";

function InHouse() {
  const [house, setHouse] = useState<House>();
  const [error, setError] = useState("");
  const look = async () => {
    setError("");
    await ask<House>("").then(setHouse, (reason: Error) => setError(reason.message));
  };
  useEffect(() => {
    void look();
    return onSigned(() => location.reload());
  }, []);
  return (
    <Frame>
      {error && (
        <>
          <Notice tone="warning">{error}</Notice>
          <Button onPress={look}>{say("try_again")}</Button>
        </>
      )}
      {!house && !error && <Loading />}
      {house && (house.name ? <You house={house} again={look} /> : <Entrance house={house} />)}
    </Frame>
  );
}

const draw = () => {
  document.documentElement.lang = locale();
  render(<InHouse />, document.getElementById("face")!);
};
onLanguage(draw);
draw();
