/** A throwaway WordPress site with the plugin: MariaDB on a private socket, and PHP's own server on loopback. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { loopback } from '../serve/listen.mjs';
import { append, NotInstalled, requirePrograms, run } from './workspace.mjs';

const source = process.env.WORDPRESS_PATH ?? '/usr/share/wordpress';
export const archive = join(root, 'ds-elements-wordpress.zip');
export const englishArchive = join(root, 'ds-elements-wordpress-english.zip');

/** This is PHP's default, which the machine's `php.ini` may have raised. */
const defaultUploadLimit = 'upload_max_filesize=2M';

/** Resolves with the match once a server logs that it is ready. */
function logged(server, pattern) {
  return new Promise((resolve, reject) => {
    let log = '';
    const fail = (reason) => reject(new Error(`${server.spawnfile} did not start: ${reason}\n${log}`));
    setTimeout(fail, 60_000, 'timeout').unref();
    server.on('error', fail).on('exit', fail);
    server.stderr.on('data', (chunk) => {
      const match = pattern.exec((log += chunk));
      if (match) resolve(match[0]);
    });
  });
}

const config = (socket, address) => `<?php
const DB_NAME = 'wp', DB_USER = 'root', DB_PASSWORD = '', DB_HOST = 'localhost:${socket}', DB_CHARSET = 'utf8mb4';
const WP_HOME = '${address}', WP_SITEURL = WP_HOME, DISABLE_WP_CRON = true, WP_HTTP_BLOCK_EXTERNAL = true;
define( 'WP_CONTENT_DIR', __DIR__ . '/wp-content' );
function wp_mail() {}
$table_prefix = 'wp_';
require ABSPATH . 'wp-settings.php';`;

/** Lets browsers keep the plugin's scripts for 30 days, as many hosts do. PHP's server would let them keep nothing. */
const router = `<?php
$script = __DIR__ . $_SERVER['SCRIPT_NAME'];
if (!preg_match('~/plugins/ds-elements/.*[.]js$~', $script) || !is_file($script)) return false;
header('Content-Type: text/javascript');
header('Cache-Control: max-age=2592000');
readfile($script);`;

/** Installs or replaces a plugin with WordPress's installer, as on a host without PHP's ZIP extension. */
export const install = ({ php }, path) =>
  php(
    `require 'wp-admin/includes/admin.php'; require 'wp-admin/includes/class-wp-upgrader.php';
    add_filter('unzip_file_use_ziparchive', '__return_false');
    $skin = new Automatic_Upgrader_Skin();
    if (true !== (new Plugin_Upgrader($skin))->install($argv[1], ['overwrite_package' => true]))
      throw new Error(implode(' ', $skin->get_upgrade_messages()));`,
    path,
  );

/** Setting the user turns on the filters for that role. A block theme formats the content twice. */
const publishPosts = `
  set_error_handler(fn($level, $message, $file) => str_contains($file, '/ds-elements/') ? throw new Error($message) : false);
  wp_set_current_user(get_user_by('login', $argv[1])->ID);
  wp_defer_term_counting(true);
  $wpdb->query('START TRANSACTION');
  $results = [];
  foreach (json_decode(file_get_contents('posts.json')) as $content) {
    $fields = ['post_title' => 'Post', 'post_name' => uniqid(), 'post_status' => 'publish', 'post_content' => wp_slash($content)];
    $post = get_post(wp_insert_post($fields));
    $html = wptexturize(apply_filters('the_content', $post->post_content));
    $results[] = ['url' => get_permalink($post), 'html' => $html, 'excerpt' => get_the_excerpt($post)];
  }
  $wpdb->query('COMMIT');
  file_put_contents('posts.json', json_encode($results));`;

/** Publishes many posts in one process, and returns the `url`, `html` and `excerpt` of each. Fails if the plugin warns. */
export function publishAll({ php, site }, contents, role = 'author') {
  const file = join(site, 'posts.json');
  writeFileSync(file, JSON.stringify(contents));
  php(publishPosts, role);
  return JSON.parse(readFileSync(file, 'utf8'));
}

export const inBlock = (name, content, attributes) =>
  `<!-- wp:${name} ${attributes ? `${JSON.stringify(attributes)} ` : ''}-->\n${content}\n<!-- /wp:${name} -->`;

export async function withWordPress(work) {
  if (!existsSync(join(source, 'wp-load.php'))) throw new NotInstalled(`WordPress in ${source}`);
  requirePrograms(['php', 'mariadbd']);
  const folder = mkdtempSync(join(tmpdir(), 'ds-wordpress-'));
  const [site, socket] = ['site', 'db.sock'].map((name) => join(folder, name));
  const servers = [];
  const start = (ready, command, ...args) => {
    servers.push(spawn(command, args, { stdio: ['ignore', 'ignore', 'pipe'] }));
    return logged(servers.at(-1), ready);
  };
  try {
    const filter = (path) => existsSync(path) && !path.endsWith('wp-config.php');
    cpSync(source, site, { recursive: true, dereference: true, filter });
    append(site, { 'router.php': router });
    const database = [`--datadir=${folder}`, `--socket=${socket}`, `--user=${userInfo().username}`];
    await start(
      /ready for connections/,
      'mariadbd',
      '--no-defaults',
      '--skip-networking',
      '--skip-grant-tables',
      ...database,
    );
    run(site, 'php', '-r', `(new mysqli('localhost', 'root', '', '', 0, '${socket}'))->query('CREATE DATABASE wp');`);
    const webServer = ['-S', `${loopback}:0`, '-t', site, join(site, 'router.php')];
    // `install()` runs in another process, so it cannot tell the server's OPcache that the plugin has changed.
    const options = ['-d', defaultUploadLimit, '-d', 'opcache.revalidate_freq=0'];
    const address = await start(/http:[^)]+(?=\))/, 'php', ...options, ...webServer);
    append(site, { 'wp-config.php': config(socket, address) });
    /** Runs PHP inside WordPress, with arguments in `$argv`. */
    const php = (code, ...args) => run(site, 'php', '-r', `require 'wp-load.php'; ${code}`, '--', ...args);
    const password = randomUUID();
    run(
      site,
      'php',
      '-r',
      `const WP_INSTALLING = true; require 'wp-load.php'; require 'wp-admin/includes/upgrade.php';
      wp_install('Blog', 'administrator', 'admin@example.com', false, '', '${password}');
      wp_insert_user(['user_login' => 'author', 'user_pass' => '${password}', 'role' => 'author']);
      update_option('show_avatars', 0);
      update_option('permalink_structure', '');`,
    );
    install({ php }, archive);
    php(`require 'wp-admin/includes/admin.php'; activate_plugin('ds-elements/ds-elements.php');`);
    await work({ address, password, php, site });
  } finally {
    await Promise.all(servers.filter((server) => server.kill()).map((server) => once(server, 'exit')));
    rmSync(folder, { recursive: true, force: true });
  }
}
