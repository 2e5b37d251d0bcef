<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

final class InstallTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::withPackage();
    }

    public function testRunsTwiceAndReplacesNothingUnasked(): void
    {
        $this->thrownBy(fn () => $this->install('--horizon'));
        $this->thrownBy(fn () => $this->install('--reverb'));
        $this->assertSame('', $this->project->read('pogod.toml'));

        $this->install();
        $files = $this->project->run('cat .env .gitignore pogod.toml');
        $this->install();

        $this->project->write('pogod.toml', '# mine');
        $this->thrownBy($this->install(...));
        $this->assertSame('# mine', $this->project->read('pogod.toml'));

        $this->install('--force');
        $this->assertSame($files, $this->project->run('cat .env .gitignore pogod.toml'));
    }

    public function testTellsHowToOpenTheDashboard(): void
    {
        $this->assertMatchesRegularExpression('~dashboard is at /pogod .*operatePogod~s', $this->install());

        $define = fn (string $gate) => "<?php Illuminate\Support\Facades\Gate::define('$gate', fn () => true);";
        $this->project->write('routes/web.php', $define('viewHorizon'));
        $this->assertStringContainsString('viewHorizon does not open', $this->install());
        $this->project->write('routes/web.php', $define('viewPogod'));
        $this->assertStringNotContainsString('Gate::define', $this->install());
    }

    public function testKeepsSecretThatCachedConfigurationHides(): void
    {
        $this->project->run('pogod php artisan config:cache && echo REVERB_APP_SECRET=mine >>.env');
        $this->project->run('pogod php artisan pogod:install || :');

        $this->assertStringContainsString('REVERB_APP_SECRET=mine', $this->project->read('.env'));
    }

    public function testLeavesAnotherBroadcasterAlone(): void
    {
        $this->project->write('.env', 'BROADCAST_CONNECTION=ably');
        $this->install();

        $this->assertSame(
            "BROADCAST_CONNECTION=ably\nQUEUE_CONNECTION=pogod\nDB_TRANSACTION_MODE=IMMEDIATE\n",
            $this->project->read('.env'),
        );
    }

    public function testChangesOnlyTheValuesInEnv(): void
    {
        $lines = [
            '# QUEUE_CONNECTION=redis' => null,
            'export QUEUE_CONNECTION="sync" # for now' => 'export QUEUE_CONNECTION=pogod # for now',
            "NOTE=\"say \\\"\r\nQUEUE_CONNECTION=sync\r\n\"" => null,
            'OLD_QUEUE_CONNECTION=sync' => null,
            "  QUEUE_CONNECTION = 'sync'" => '  QUEUE_CONNECTION = pogod',
            '"BROADCAST_CONNECTION"=log' => '"BROADCAST_CONNECTION"=pogod',
            'REVERB_APP_ID= # none' => 'REVERB_APP_ID=laravel # none',
            'export REVERB_APP_KEY="key"' => null,
            "REVERB_APP_SECRET='a \$1'" => null,
        ];
        $this->project->write('.env', implode("\r\n", array_keys($lines)));
        $this->project->write('.gitignore', "/.pogod\r\n\r\n/vendor");
        $expected = collect($lines)->map(fn ($new, $old) => $new ?? $old)->implode("\r\n");

        foreach (['once', 'twice'] as $run) {
            $this->install();

            $this->assertSame("$expected\r\nDB_TRANSACTION_MODE=IMMEDIATE\r\n", $this->project->read('.env'), $run);
            $this->assertSame("/.pogod\r\n\r\n/vendor\r\n/storage/*.key\r\n", $this->project->read('.gitignore'), $run);
        }
        $this->assertSame('a $1', $this->project->read('storage/pogod-laravel.key'));
    }

    public function testTakesOverHorizonAndReverb(): void
    {
        $this->project->write('.env', "QUEUE_CONNECTION=redis\nBROADCAST_DRIVER=reverb\n");
        $this->project->replace('config/database.php', "'driver' => 'sqlite'", "'driver' => 'mysql'");
        $this->project->replace('config/broadcasting.php', 'BROADCAST_CONNECTION', 'BROADCAST_DRIVER');
        $this->project->write('config/horizon.php', '<?php return ' . var_export([
            'defaults' => ['mail' => ['queue' => ['mail', 'default'], 'balance' => 'auto', 'timeout' => 300]],
            'environments' => [
                'local' => ['mail' => ['maxProcesses' => 1]],
                'prod*' => ['mail' => ['maxProcesses' => 10, 'tries' => 3, 'backoff' => [5, 60], 'maxJobs' => 500]],
            ],
        ], true) . ';');
        $this->project->write('config/reverb.php', '<?php return ' . var_export(['apps' => ['apps' => [
            ['app_id' => 7, 'key' => 'k', 'secret' => 'hush', 'allowed_origins' => ['a.test'], 'ping_interval' => 60],
        ]]], true) . ';');

        $said = $this->install('--horizon --reverb');

        $this->assertStringEndsWith(<<<'TOML'
            [[worker]]
            name = "mail"
            script = "queue-worker.php"
            queues = ["failures", "mail", "default"]
            memory_limit = -1
            processes = 10
            max_jobs = 500
            env = { QUEUE_TRIES = "3", QUEUE_BACKOFF = "5,60" }

            [queue."mail"]
            visibility_timeout = "300s"

            [queue."default"]
            visibility_timeout = "300s"

            [[websocket.app]]
            id = "7"
            key = "k"
            secret_file = "storage/pogod-7.key"
            allowed_origins = ["a.test"]

            TOML, $this->project->read('pogod.toml'));
        $this->assertSame('hush', $this->project->read('storage/pogod-7.key'));
        $this->assertSame("QUEUE_CONNECTION=pogod\nBROADCAST_DRIVER=pogod\n", $this->project->read('.env'));
        $this->assertMatchesRegularExpression('/balance.*connection redis.*ping_interval.*crontab/s', $said);
        $this->project->run('pogod config check');
    }

    private function install(string $options = ''): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
