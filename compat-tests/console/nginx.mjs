// Runs nginx before a console, on a port of the loopback address.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

async function freePort () {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return port
}

const configuration = (name, port, target) => `
  daemon off;
  master_process off;
  pid nginx.pid;
  events {}
  http {
    access_log off;
    ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(kind => `${kind}_temp_path ${kind};`).join(' ')}
    server {
      listen 127.0.0.1:${port};
      server_name ${name};
      location / {
        proxy_pass http://127.0.0.1:${new URL(target).port};
        proxy_set_header Host $http_host;
      }
    }
  }`

export async function startNginx (name, target) {
  const [folder, port] = await Promise.all([mkdtemp(join(tmpdir(), 'ottla-nginx-')), freePort()])
  await writeFile(join(folder, 'nginx.conf'), configuration(name, port, target))
  const child = spawn(process.env.NGINX_PROGRAM ?? 'nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], { stdio: 'inherit' })
  await once(child, 'spawn')
  const ended = once(child, 'exit')
  // The file appears once the port is open.
  while (!existsSync(join(folder, 'nginx.pid'))) {
    if (child.exitCode !== null || child.signalCode !== null) throw new Error('nginx has not started')
    await sleep(20)
  }
  return {
    url: `http://${name}:${port}`,
    async stop () {
      child.kill()
      await ended
      await rm(folder, { recursive: true, force: true })
    }
  }
}
