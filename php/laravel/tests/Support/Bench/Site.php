<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Server;
use Pogod\Tests\Support\Certificate;
use Pogod\Tests\Support\Fpm;
use Pogod\Tests\Support\PlainPhp;
use RuntimeException;

/** An application under php-fpm whose page dispatches one job, with the server of one way. No worker runs. */
final class Site
{
    private const FIRST_PORT = 22080;

    private const ROUTES = <<<'PHP'
        <?php

        Illuminate\Support\Facades\Route::get('/', 'App\Pages@dispatch');
        Illuminate\Support\Facades\Route::get('/size', 'App\Pages@size');
        PHP;

    private const CONTROLLER = <<<'PHP'
        <?php

        namespace App;

        final class Pages
        {
            public function dispatch(): string
            {
                dispatch(new Nothing());

                return 'queued';
            }

            public function size(): int
            {
                return app('queue')->size();
            }
        }
        PHP;

    public readonly Processes $server;
    private readonly Project $project;
    private readonly Fpm $fpm;

    /** How many pages have dispatched their job. */
    private int $pages = 0;

    public function __construct(Way $way, private readonly Options $options)
    {
        $this->project = $way->usesRedis() ? Project::skeleton() : Project::remote();
        $pid = $way->usesRedis() ? $this->startRedis() : $this->startNode($options->checkout($way));
        $this->server = new Processes([$pid]);
        $this->deploy();

        $env = ['SSL_CERT_FILE' => "{$this->project->dir}/certs.pem", 'SSL_CERT_DIR' => "{$this->project->dir}/certs"];
        $flags = '-d opcache.validate_timestamps=0 -d opcache.file_update_protection=0';
        $this->fpm = new Fpm($this->project, $options->workers, $env, $flags);
        register_shutdown_function($this->fpm->stop(...));
    }

    public function php(): Processes
    {
        return new Processes($this->fpm->processes());
    }

    /** Keeps all processes busy for so long, and returns the number of pages. */
    public function load(float $seconds): int
    {
        $before = $this->pages;
        $end = hrtime(true) + $seconds * 1e9;
        $open = array_map(fn (): mixed => $this->send('/'), range(1, $this->options->workers));

        while ($open !== []) {
            $ready = $open;
            throw_unless(stream_select($ready, $none, $none, 60), 'No page has ended in a minute.');
            foreach ($ready as $i => $stream) {
                $this->receive($stream);
                $open[$i] = hrtime(true) < $end ? $this->send('/') : null;
            }
            $open = array_filter($open);
        }

        return $this->pages - $before;
    }

    /** Milliseconds for the first page of a new process, which has compiled code but no connection. */
    public function firstPage(): float
    {
        $old = $this->fpm->processes();
        array_map(fn (int $pid): bool => posix_kill($pid, SIGKILL), $old);
        $areNew = fn (): bool => count(array_diff($this->fpm->processes(), $old)) === count($old);
        $this->project->await('php-fpm has new processes', $areNew);

        $began = hrtime(true);
        $this->receive($this->send('/'));

        return (hrtime(true) - $began) / 1e6;
    }

    public function checkJobs(): void
    {
        $jobs = Fpm::receive($this->send('/size'));
        throw_if($jobs !== "$this->pages", "$this->pages pages have left $jobs jobs.");
    }

    /** @return resource */
    private function send(string $path): mixed
    {
        return $this->fpm->send("{$this->project->dir}/public/index.php", ['REQUEST_URI' => $path]);
    }

    /** @param resource $stream */
    private function receive(mixed $stream): void
    {
        $body = Fpm::receive($stream);
        if ($body !== 'queued') {
            throw new RuntimeException($this->project->read('storage/logs/laravel.log') ?: $body);
        }
        $this->pages++;
    }

    /** With the caches that an application has in production. */
    private function deploy(): void
    {
        $this->project->write('routes/web.php', self::ROUTES);
        $this->project->write('app/Pages.php', self::CONTROLLER);

        $this->project->run('composer dump-autoload --optimize');
        $this->project->run(PlainPhp::command() . ' artisan config:cache');
        $this->project->run(PlainPhp::command() . ' artisan route:cache');
        $this->project->replace('app/Provider.php', "base_path('routes/web.php')", 'app()->getCachedRoutesPath()');
    }

    private function startRedis(): int
    {
        $host = Server::newHost();
        $port = self::FIRST_PORT;
        $address = "'$host', 'port' => $port, 'persistent' => true";
        $this->project->replace('config/database.php', "storage_path('redis.sock'), 'port' => 0", $address);
        $this->project->replace('.env', 'QUEUE_CONNECTION=sync', 'QUEUE_CONNECTION=redis');

        $redis = $this->project->start("redis-server --bind $host --port $port --appendonly yes --appendfsync always");
        $this->project->await('Redis listens', fn (): mixed => @stream_socket_client("tcp://$host:$port"));

        return $redis->getPid();
    }

    private function startNode(string $checkout): int
    {
        $package = "{$this->project->dir}/vendor/pogod/pogod";
        unlink($package);
        symlink($checkout, $package);

        $node = new Server($this->project, firstPort: self::FIRST_PORT);
        $url = str_replace('http:', 'https:', Workers::urlOf($node));
        Workers::setUrl($this->project, $url);
        $this->secure($node);

        $node->startWithoutWaiting(escapeshellarg("$checkout/bin/pogod") . ' serve');
        $context = stream_context_create(['ssl' => ['cafile' => "{$this->project->dir}/admin.crt"]]);
        $this->project->await('it is ready', fn (): mixed => @file_get_contents("$url/readyz", context: $context));

        return $node->process->getPid();
    }

    /** Copies the system's certificates, and adds that of the node, as update-ca-certificates would. */
    private function secure(Server $node): void
    {
        Certificate::make($this->project, 'admin', $node->host);
        $this->project->write('pogod.toml', $this->project->read('pogod.toml') . Certificate::TOML);

        $system = array_map(escapeshellarg(...), openssl_get_cert_locations());
        $this->project->run("cp -rH $system[default_cert_dir] certs");
        $this->project->run("cat $system[default_cert_file] admin.crt >certs.pem");
        Certificate::addTo($this->project, 'admin', 'certs');
    }
}
