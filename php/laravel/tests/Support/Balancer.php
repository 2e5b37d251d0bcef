<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Pogod\Tests\Server;

/** Starts the balancers of examples/remote in front of one node or three, and makes them the project's POGOD_URL. */
final class Balancer
{
    private const EXAMPLES = __DIR__ . '/../../../../examples/remote';

    private readonly string $listen;

    /** @var list<string> */
    private readonly array $nodes;

    /** @param list<Server> $nodes */
    public function __construct(private readonly Project $project, array $nodes)
    {
        $this->listen = "{$nodes[0]->host}:8090";
        $this->nodes = array_map(fn (int $i) => $nodes[$i % count($nodes)]->env['POGOD_ADMIN_LISTEN'], [0, 1, 2]);
    }

    public function haproxy(): void
    {
        $env = ['LISTEN' => $this->listen] + array_combine(['NODE1', 'NODE2', 'NODE3'], $this->nodes);
        $this->start('/usr/sbin/haproxy -n 500 -f ' . escapeshellarg(self::EXAMPLES . '/haproxy.cfg'), $env);
    }

    /** @param array<string, string> $changes of the example */
    public function nginx(array $changes = []): void
    {
        $addresses = preg_filter('/.+/', '10.0.0.$0:8082', [1, 2, 3, 9]);
        $changes += array_combine($addresses, [...$this->nodes, $this->listen]);
        $example = strtr(file_get_contents(self::EXAMPLES . '/nginx.conf'), $changes);
        $paths = implode(preg_filter('/$/', '_temp_path nginx;', ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']));
        $this->project->write(
            'nginx.conf',
            "daemon off; master_process off; pid nginx.pid; events {} http { access_log off; $paths\n$example}",
        );

        $this->start('"$NGINX_BIN" -p "$PWD" -e nginx.log -c nginx.conf');
    }

    private function start(string $command, array $env = []): void
    {
        $this->project->start($command, $env);
        $this->project->await('the balancer answers', fn () => @file_get_contents("http://$this->listen/readyz"));
        Workers::setUrl($this->project, "http://$this->listen");
    }
}
