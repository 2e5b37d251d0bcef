<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Foundation\Application;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

final class InstallTest extends TestCase
{
    private const OF_NEW = "POGOD_JOB_LOG=info\nPOGOD_WORK_AHEAD=auto\n";

    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->configureCache("'file'");
    }

    public function testRunsTwiceAndReplacesNothingUnasked(): void
    {
        $this->thrownBy(fn () => $this->install('--horizon'));
        $this->thrownBy(fn () => $this->install('--reverb'));
        $this->assertSame('', $this->project->read('pogod.toml'));

        $this->install();
        $files = $this->project->run('cat .env .gitignore pogod.toml');
        $this->install();

        $mine = (string) preg_replace('/^\[\[.*?(?=^\[|\z)/ms', '', $this->project->read('pogod.toml'));
        $this->project->write('pogod.toml', $mine);
        $this->thrownBy($this->install(...));
        $this->assertSame($mine, $this->project->read('pogod.toml'));

        $this->install('--force');
        $this->assertSame($files, $this->project->run('cat .env .gitignore pogod.toml'));
    }

    public function testTellsHowToOpenTheDashboard(): void
    {
        $this->assertMatchesRegularExpression('~dashboard is at /pogod\..*operatePogod~s', $this->install());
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
            "BROADCAST_CONNECTION=ably\nQUEUE_CONNECTION=pogod\n" . self::OF_NEW . "DB_TRANSACTION_MODE=IMMEDIATE\n",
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
        $this->project->write('.gitignore', "/storage/.pogod\r\n\r\n/vendor");
        $expected = collect($lines)->map(fn ($new, $old) => $new ?? $old)->implode("\r\n");
        $expected .= "\r\nPOGOD_JOB_LOG=info\r\nPOGOD_WORK_AHEAD=auto";

        foreach (['once', 'twice'] as $run) {
            $this->install();

            $this->assertSame("$expected\r\nDB_TRANSACTION_MODE=IMMEDIATE\r\n", $this->project->read('.env'), $run);
            $ignored = $this->project->read('.gitignore');
            $this->assertSame("/storage/.pogod\r\n\r\n/vendor\r\n/storage/*.key\r\n", $ignored, $run);
        }
        $this->assertSame('a $1', $this->project->read('storage/pogod-laravel.key'));
    }

    public function testTakesOverReverb(): void
    {
        $this->project->write('.env', "QUEUE_CONNECTION=redis\nBROADCAST_DRIVER=reverb\n");
        $this->project->replace('config/database.php', "'driver' => 'sqlite'", "'driver' => 'mysql'");
        $this->project->replace('config/broadcasting.php', 'BROADCAST_CONNECTION', 'BROADCAST_DRIVER');
        $this->project->write('config/reverb.php', '<?php return ' . var_export(['apps' => ['apps' => [
            ['app_id' => 7, 'key' => 'k', 'secret' => 'hush', 'allowed_origins' => ['a.test'], 'ping_interval' => 60],
        ]]], true) . ';');

        $said = $this->install('--reverb');

        $this->assertStringEndsWith(<<<'TOML'
            [[websocket.app]]
            id = "7"
            key = "k"
            secret_file = "storage/pogod-7.key"
            allowed_origins = ["a.test"]
            max_members = 10000
            max_client_events = 10000

            TOML, $this->project->read('pogod.toml'));
        $this->assertSame('hush', $this->project->read('storage/pogod-7.key'));
        $env = "QUEUE_CONNECTION=pogod\nBROADCAST_DRIVER=pogod\n" . self::OF_NEW;
        $this->assertSame($env, $this->project->read('.env'));
        $this->assertMatchesRegularExpression('/crontab.*wait in redis.*ping_interval/s', $said);
        $this->project->run('pogod config check');
    }

    public function testFirstInstallationGetsLocksOnce(): void
    {
        $this->configureCache("env('CACHE_STORE', 'file')");
        $this->project->write('.env', "QUEUE_CONNECTION=sync\nCACHE_STORE=redis\n");
        $this->project->write('.env.example', "CACHE_STORE=redis\n");

        $this->assertMatchesRegularExpression(
            '/values stay in redis.*held in redis are not carried over/s',
            $this->install(),
        );
        $this->assertCache('CACHE_STORE=pogod-locks POGOD_CACHE_VALUES=redis');
        $this->assertSame("CACHE_STORE=redis\n", $this->project->read('.env.example'));

        $env = $this->project->read('.env');
        foreach (['', '--cache=locks --force'] as $options) {
            $this->assertStringNotContainsString('carried over', $this->install($options));
            $this->assertSame($env, $this->project->read('.env'));
        }
    }

    public function testSetsTheVariableThatTheCacheReads(): void
    {
        $this->configureCache("/* env('CACHE_STORE') */ env('CACHE_DRIVER', 'file')");
        $this->project->write('phpunit.xml', '<env name="CACHE_STORE"/><!-- <env name="CACHE_DRIVER"/> -->');

        $said = $this->install();

        $this->assertCache('CACHE_DRIVER=pogod-locks POGOD_CACHE_VALUES=file');
        $this->assertStringContainsString('<env name="CACHE_DRIVER" value="array"/>', $said); // it has no <php>

        $this->project->write('phpunit.xml', '<env name="CACHE_DRIVER" value="array"/>');
        $this->assertStringNotContainsString('phpunit.xml', $this->install('--cache=all'));
    }

    public function testTakesTheDefaultsOfLaravelWithoutAFile(): void
    {
        $this->project->run('rm config/cache.php');
        $this->install();

        $hasDefaults = (int) Application::VERSION >= 11;
        $this->assertCache($hasDefaults ? 'CACHE_STORE=pogod-locks POGOD_CACHE_VALUES=database' : '');
    }

    public function testEarlierInstallationKeepsItsStoreUntilItAsks(): void
    {
        $this->configureCache("env('CACHE_STORE', 'redis')");
        $this->install('--cache=keep');

        // Once it is known by its scripts alone, and once by its queue alone.
        $this->project->replace('.env', 'QUEUE_CONNECTION=pogod', 'QUEUE_CONNECTION=sync');
        $this->install();
        $this->project->run('rm *-worker.php');
        $this->install('--force');
        $this->assertCache('');

        $this->project->write('pogod.toml', '# mine');
        $this->assertStringContainsString('held in redis are not carried over', $this->install('--cache=all'));
        $this->assertCache('CACHE_STORE=pogod POGOD_CACHE_VALUES=redis');
        $this->assertStringContainsString('Nothing was changed', $this->install('--cache=all'));
        $this->install('--cache=locks');
        $this->assertCache('CACHE_STORE=pogod-locks POGOD_CACHE_VALUES=redis');
        $this->assertSame('# mine', $this->project->read('pogod.toml'));
    }

    public function testLeavesTheStoreThatItCannotChange(): void
    {
        $this->assertStringContainsString("Write 'default' => env('CACHE_STORE', 'file')", $this->install());
        $this->assertCache('');
        $this->assertRefused('--cache=locks', 'reads neither');
        $this->assertRefused('--cache=redis --force', 'takes locks, all or keep');

        $this->configureCache("env('CACHE_STORE', 'redis')");
        $session = "<?php return ['driver' => 'redis', 'store' => env('CACHE_STORE')];";
        $this->project->write('config/session.php', $session);
        $this->assertRefused('--cache=all', 'Sessions would follow');

        $this->project->write('.env', "CACHE_STORE=pogod\nPOGOD_CACHE_VALUES=pogod-locks\n");
        $this->assertRefused('--cache=locks', 'Set POGOD_CACHE_VALUES');
    }

    /** @param string $default PHP's expression for the default store */
    private function configureCache(string $default): void
    {
        $stores = "['file' => ['driver' => 'file', 'path' => storage_path('cache')], 'redis' => ['driver' => 'redis']]";
        $this->project->write('config/cache.php', "<?php return ['default' => $default, 'stores' => $stores];");
    }

    private function assertCache(string $variables): void
    {
        $this->assertSame($variables, implode(' ', preg_grep('/CACHE/', explode("\n", $this->project->read('.env')))));
    }

    private function assertRefused(string $options, string $reason): void
    {
        $env = $this->project->read('.env');

        $this->assertStringContainsString($reason, $this->thrownBy(fn () => $this->install($options))->getMessage());
        $this->assertSame($env, $this->project->read('.env'));
    }

    private function install(string $options = ''): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
