// Each story runs twice, with and without scripts; only *.hydrate.spec.ts needs them. One worker: the stories act on one small node.
import { defineConfig } from '@playwright/test';

export default defineConfig({
  testDir: 'tests',
  outputDir: 'test-results',
  fullyParallel: false,
  workers: 1,
  timeout: 120_000,
  expect: { timeout: 15_000 },
  reporter: [['list']],
  globalSetup: './support/sign-in.ts',
  use: {
    baseURL: process.env.MENAGERIE_URL,
    storageState: 'test-results/signed-in.json',
    contextOptions: { reducedMotion: 'reduce' },
    viewport: { width: 1440, height: 900 },
    launchOptions: {
      executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
      args: [
        ...['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
        // Fewer processes to talk to, and of the wasm only what runs is checked and compiled, once.
        ...['--in-process-gpu', '--enable-features=NetworkServiceInProcess2', '--js-flags=--wasm-lazy-validation --no-wasm-tier-up --no-wasm-dynamic-tiering'],
      ],
    },
  },
  projects: [
    { name: 'with scripts', use: { javaScriptEnabled: true } },
    { name: 'without scripts', use: { javaScriptEnabled: false }, testIgnore: '**/*.hydrate.spec.ts' },
  ],
});
