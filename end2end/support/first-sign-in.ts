// Signs in a user whose password an administrator has set.
import type { Page } from '@playwright/test';
import { randomUUID } from 'node:crypto';

/** Fills in the sign-in form that the page shows, and then chooses another password. */
export async function firstSignIn(page: Page, name: string, password: string): Promise<void> {
  await page.fill('#name', name);
  await page.fill('#password', password);
  await page.click('form[action="/login"] button');
  const own = randomUUID();
  await page.fill('#old', password);
  await page.fill('#new', own);
  await page.fill('#repeat', own);
  await page.getByRole('button', { name: 'Save and continue' }).click();
  await page.waitForURL((url) => url.pathname !== '/login');
}
