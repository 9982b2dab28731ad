// node first-load.mjs URL PASSWORD_FILE PATH...: opens each page with an empty cache on a slow link, and prints what its scripts cost.
/* global console, document, performance, process */
import { chromium } from '@playwright/test';
import { readFileSync } from 'node:fs';

const RUNS = 3;
const SLOW_LINK = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };

/**
 * @param {import('@playwright/test').BrowserContext} context
 * @param {string} path
 * @returns {Promise<{ files: number, bytes: number, ms: number }>}
 */
async function measure(context, path) {
  const page = await context.newPage();
  const devTools = await context.newCDPSession(page);
  await devTools.send('Network.enable');
  await devTools.send('Network.emulateNetworkConditions', SLOW_LINK);
  const response = await page.goto(path, { waitUntil: 'commit' });
  if (!response?.ok() || response.request().redirectedFrom()) throw new Error(`${path} did not open`);
  await page.waitForFunction(() => document.documentElement?.dataset.hydrated === 'true', null, { timeout: 60_000 });
  return page.evaluate(() => {
    const scripts = performance.getEntriesByType('resource').filter((entry) => /\.(js|wasm)$/.test(entry.name));
    return { files: scripts.length, bytes: scripts.reduce((sum, entry) => sum + entry.encodedBodySize, 0), ms: performance.now() };
  });
}

const [baseURL, passwordFile, ...paths] = process.argv.slice(2);
if (paths.length === 0) throw new Error('usage: node first-load.mjs URL PASSWORD_FILE PATH...');
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell' });
const login = await browser.newPage({ baseURL, javaScriptEnabled: false });
await login.goto('/login');
await login.fill('input[name=name]', 'admin');
await login.fill('input[name=password]', readFileSync(passwordFile, 'utf8').trim());
await login.keyboard.press('Enter');
await login.waitForURL('/');
const storageState = await login.context().storageState();
for (const path of paths) {
  const runs = [];
  while (runs.length < RUNS) {
    const context = await browser.newContext({ baseURL, storageState });
    runs.push(await measure(context, path));
    await context.close();
  }
  const { files, bytes, ms } = runs.sort((a, b) => a.ms - b.ms)[Math.floor(RUNS / 2)];
  console.log(`${path}: ${Math.round(bytes / 1000)} kB in ${files} files, interactive after ${(ms / 1000).toFixed(1)} s`);
}
await browser.close();
