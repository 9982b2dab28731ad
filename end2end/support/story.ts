// `test` with what every story needs: a console that must stay clean (a hydration fault shows there and nowhere else), and waiting for the wasm.
import { test as base, expect, type ConsoleMessage, type Page } from '@playwright/test';

export const test = base.extend<{ clean: void; tolerates: RegExp }>({
  /** What a story provokes on purpose, a broken connection for one. */
  tolerates: [/^$/, { option: true }],
  clean: [
    async ({ page, tolerates }, use) => {
      const complaints: string[] = [];
      // Chromium also complains of a page that is meant to answer 404 or 422; the story itself looks at that status.
      const refused = new Set<string>();
      page.on('response', (r) => r.request().isNavigationRequest() && r.status() < 500 && refused.add(r.url()));
      const meant = (m: ConsoleMessage) => m.text().startsWith('Failed to load resource') && refused.has(m.location().url);
      // What the page's head asks for is used never without scripts, and late on a busy machine; Chromium remarks on it after three seconds.
      const unused = (m: ConsoleMessage) => m.text().includes('was preloaded using link preload');
      const passes = (m: ConsoleMessage) => meant(m) || unused(m) || tolerates.test(m.text());
      page.on('console', (m) => ['error', 'warning'].includes(m.type()) && !passes(m) && complaints.push(`${m.type()}: ${m.text()}`));
      page.on('pageerror', (e) => complaints.push(`page error: ${e.message}`));
      page.on('response', (r) => r.status() >= 500 && complaints.push(`${r.status()} ${r.url()}`));
      await use();
      expect(complaints, 'the console must stay clean').toEqual([]);
    },
    { auto: true },
  ],
});

/** Waits until the wasm has taken over the page. */
export async function hydrated(page: Page) {
  await page.waitForFunction(() => document.documentElement.dataset.hydrated === 'true', null, { timeout: 60_000 });
}

/** Opens the menu of the actions that have no button of their own. */
export const more = (page: Page) => page.locator('.ehead summary').click();

/** Opens the form for one part of an ensemble's settings. */
export async function change(page: Page, part: string): Promise<void> {
  await page.locator('.ensemble-frame .tabs').getByRole('link', { name: 'Settings' }).click();
  await page.getByRole('link', { name: `Change: ${part}` }).click();
}

/** Opens the menu behind the person's name. */
export const you = (page: Page) => page.locator('aside .you summary').click();

/** A page whose session has just ended may still ask for its stream before the next page is there. */
export const signingOut = /status of 401/;

export { expect, type Page };
