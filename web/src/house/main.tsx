// The page that every computer in a house opens first. Who is signed in finds here how he signs in, under /house.
import "./style.css";
import { render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { isFramed } from "../framing.ts";
import { Button, Loading, Notice } from "../parts/index.ts";
import { Frame } from "../parts/shell.tsx";
import { say } from "../words/common.ts";
import { locale, onLanguage } from "../words/language.ts";
import { ask, type House, onSigned } from "./calls.ts";
import { Entrance, You } from "./sign_in.tsx";
import { OwnWindow } from "./single_sign_on.tsx";

function PageFor({ house, again }: { house: House; again: () => Promise<void> }) {
  const isAccount = location.pathname === "/house";
  const isIn = !!house.name && !(isAccount && house.only_reads);
  const isAtAccount = isIn && isAccount && !location.hash.startsWith("#/");
  // A browser withholds the cookie when another site leads here, so this app was served in place of the one that the address means.
  const mustLoadAgain = isIn && !isAtAccount && location.search !== "?again";
  useEffect(() => {
    if (mustLoadAgain) location.replace(`${isAccount ? "/" : location.pathname}?again${location.hash}`);
  }, [mustLoadAgain]);
  if (mustLoadAgain) return <Loading />;
  if (isAtAccount) return <You house={house} again={again} />;
  return isFramed ? <OwnWindow house={house} /> : <Entrance house={house} />;
}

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
      {house && <PageFor house={house} again={look} />}
    </Frame>
  );
}

const draw = () => {
  document.documentElement.lang = locale();
  render(<InHouse />, document.getElementById("face")!);
};
onLanguage(draw);
draw();
