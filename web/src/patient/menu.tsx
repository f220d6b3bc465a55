// Stacked links to further pages, and the titled sections that hold them.
import type { ComponentChildren } from "preact";
import { Icon, type IconName } from "../parts/index.ts";

export function Menu({ children }: { children: ComponentChildren }) {
  return <ul class="entries menu">{children}</ul>;
}

interface LinkInput {
  href: string;
  title: ComponentChildren;
  icon?: IconName;
  hint?: ComponentChildren;
  tone?: string;
  children?: ComponentChildren; // between the title and the hint
}

export function MenuLink({ href, title, icon, hint, tone, children }: LinkInput) {
  return (
    <li class={tone}>
      <a class="line" href={href}>
        {icon && <Icon name={icon} />}
        <span>
          <strong dir="auto">{title}</strong>
          {children}
          {hint && <span class="hint">{hint}</span>}
        </span>
        <Icon name="forward" />
      </a>
    </li>
  );
}

export function Section({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section class="year">
      <h2>{title}</h2>
      {children}
    </section>
  );
}
