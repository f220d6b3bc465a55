export { Button, useWork, WorkNews } from "./button.tsx";
export { Card, Details, Empty, Facts, List, Loading, Messages, Notice, OutageNotice, Progress, type Tone, Troubles, Whose } from "./content.tsx";
export { Choice, FileField, Form, type Option, Select, TextField, Tick } from "./form.tsx";
export { Icon, type IconName } from "./icon.tsx";
export { Dialog, Guard, Page } from "./page.tsx";
export { type Place, Shell, start } from "./shell.tsx";
