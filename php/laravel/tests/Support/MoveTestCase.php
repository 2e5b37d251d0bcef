<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Database\Schema\Blueprint;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Schema;
use Pogod\Tests\Server;
use Symfony\Component\Process\Process;

/** An application with the queue connection "old", on Redis or on one of the databases. */
abstract class MoveTestCase extends TestCase
{
    public static function kinds(): array
    {
        return ['redis' => ['redis'], 'sqlite' => ['sqlite'], 'mysql' => ['mysql'], 'pgsql' => ['pgsql']];
    }

    /** More arguments for redis-server. */
    protected string $redisOptions = '';

    protected function serveBeside(string $kind, int $workers = 0, array $tomlChanges = []): void
    {
        $this->project = Project::installed()->onlyForJobs();
        $old = ['queue' => 'default', 'retry_after' => 90] + ($kind === 'redis'
            ? ['driver' => 'redis', 'connection' => 'default']
            : ['driver' => 'database', 'connection' => 'old', 'table' => 'jobs']);
        $this->configure('queue', 'connections.old', $old);
        if ($kind === 'redis') {
            $this->configure('database', 'redis.options', ['prefix' => 'shop[1]-database-']);
            $this->startRedis();
        } else {
            $this->configure('database', 'connections.old', Databases::create($kind) + ['prefix' => 'shop_']);
        }

        foreach (['processes = 4' => "processes = $workers"] + $tomlChanges as $before => $after) {
            $this->project->replace('pogod.toml', $before, $after);
        }
        $this->server = (new Server($this->project))->start()->connect();
        $this->project->boot();
        $kind === 'redis' || Schema::connection('old')->create('jobs', self::jobsTable(...));
    }

    protected function configure(string $file, string $key, mixed $value): void
    {
        $code = '<?php $config = (function () { ?>' . $this->project->read("config/$file.php") . '})();'
            . 'data_set($config, ' . var_export($key, true) . ', ' . var_export($value, true) . '); return $config;';
        $this->project->write("config/$file.php", $code);
    }

    protected function startRedis(): Process
    {
        $socket = "{$this->project->dir}/storage/redis.sock";
        $program = getenv('DATABASES') . '/usr/bin/redis-server';
        $redis = $this->project->start("$program --port 0 --unixsocket $socket --save '' $this->redisOptions");
        $this->project->await('Redis listens', fn () => @stream_socket_client("unix://$socket"));

        return $redis;
    }

    /** @return array{int, string} its exit code, and all that it has printed */
    protected function move(string $arguments, string $php = 'pogod php'): array
    {
        $said = $this->server->run("$php artisan pogod:move $arguments 2>&1; echo \$?");

        return [(int) substr($said, -2), substr($said, 0, -2)];
    }

    /** @return array{int, string} as move(), but of this process and its configuration */
    protected function moveHere(string $arguments): array
    {
        try {
            return [Artisan::call("pogod:move $arguments"), Artisan::output()];
        } finally {
            pcntl_signal(SIGINT, SIG_DFL);
            pcntl_signal(SIGTERM, SIG_DFL);
        }
    }

    protected function startArtisan(string $command): Process
    {
        return $this->project->start("pogod php artisan $command", $this->server->env);
    }

    private static function jobsTable(Blueprint $table): void
    {
        $table->id();
        $table->string('queue')->index();
        $table->longText('payload');
        $table->unsignedTinyInteger('attempts');
        $table->unsignedInteger('reserved_at')->nullable();
        $table->unsignedInteger('available_at');
        $table->unsignedInteger('created_at');
    }
}
