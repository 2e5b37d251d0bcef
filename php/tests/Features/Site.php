<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Pogod\Laravel\Tests\Support\Cluster;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Directory;
use Pogod\Tests\Server;

/** The servers of a scene for one way and size. Its directory is the working directory of all their processes. */
final class Site extends Directory
{
    private const FIRST_PORT = 24080;
    private const REDIS_PORT = 24079;

    public static self $current;

    /** The node that PHP talks to. Of three, it is a follower. */
    public Server $node;

    public function __construct(public readonly Way $way, public readonly float $scale, public readonly string $app)
    {
        parent::__construct();
        chdir($this->dir);
        self::$current = $this;
    }

    public function serve(string $toml, array $env): void
    {
        self::export($env + ['SITE' => $this->dir, 'PEER' => (int) $this->way->isPeer()]);
        $this->way->isPeer() ? $this->startRedis() : $this->startNodes($toml);
    }

    /** The flags that give a PHP the extension, if this way has it. */
    public function flags(): string
    {
        $extension = escapeshellarg(dirname(__DIR__, 3) . '/bin/pogo.so');

        return $this->way->isPeer() || $this->way === Way::Http ? '' : "-d extension=$extension";
    }

    /** The command that runs a script of the application. */
    public function php(string $script): string
    {
        return readlink('/proc/self/exe') . " -d memory_limit=-1 {$this->flags()} "
            . escapeshellarg("$this->app/$script");
    }

    /** Returns the body of the node's answer. */
    public function get(string $path): string
    {
        $socket = stream_socket_client('unix://' . dirname(readlink(getenv('POGOD_SOCKET'))) . '/pogod-admin.sock');
        fwrite($socket, "GET $path HTTP/1.0\r\nHost: localhost\r\n\r\n");

        return explode("\r\n\r\n", stream_get_contents($socket), 2)[1];
    }

    private function startNodes(string $more): void
    {
        $worker = "[[worker]]\nprocesses = 1\nwork_ahead = 'auto'\n";
        $this->write('pogod.toml', <<<TOML
            node = { mode = "production", shutdown_timeout = "1s" }
            php = { app = "$this->app", memory_limit = -1 }
            web = { enabled = false }
            [queue]
            auto_create = true
            backoff = []
            visibility_timeout = "1h"
            [[websocket.app]]
            id = "shop"
            key = "shop-key"
            secret = "of-the-benchmark"

            TOML . ($this->way === Way::Hosted ? $worker : '') . $more);

        if ($this->way === Way::Http) {
            Workers::addToken($this);
        }
        $this->node = $this->way === Way::ThreeNodes
            ? Cluster::start($this, self::FIRST_PORT)[1]
            : (new Server($this, firstPort: self::FIRST_PORT))->start();
        $this->node->connect();

        if ($this->way === Way::Http) {
            self::export(['POGOD_URL' => Workers::urlOf($this->node), 'POGOD_TOKEN' => Workers::TOKEN]);
        }
    }

    private function startRedis(): void
    {
        [$host, $port] = [Server::newHost(), self::REDIS_PORT];
        $redis = "redis-server --save '' --appendonly yes --appendfsync always --auto-aof-rewrite-percentage 0";
        $this->start("$redis --bind $host --port $port --unixsocket redis.sock --repl-diskless-sync-delay 0");
        $this->await('Redis listens', fn () => @stream_socket_client('unix://redis.sock'));
        $address = $this->way === Way::PeerOverTcp ? "$host:$port" : "$this->dir/redis.sock";
        self::export(['REDIS' => $address, 'REDIS_DSN' => "redis://$address"]);

        if ($this->way === Way::PeerWithReplicas) {
            foreach (['second', 'third'] as $name) {
                mkdir($name);
                $this->start("$redis --dir $name --port 0 --unixsocket redis.sock --replicaof $host $port");
            }
            $online = fn (): int => substr_count($this->run('redis-cli -s redis.sock info replication'), '=online');
            $this->await('the replicas follow', fn (): bool => $online() === 2);
        }
    }

    private static function export(array $env): void
    {
        foreach ($env as $name => $value) {
            putenv("$name=" . ($_ENV[$name] = $_SERVER[$name] = (string) $value));
        }
    }
}
