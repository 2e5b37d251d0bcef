<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Support\PlainPhp;

/** The installer adds to a pogod.toml that a person has written. */
final class InstallTomlTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->write('.env', "QUEUE_CONNECTION=pogod\nPOGOD_WEB_ENABLED=true\nREVERB_APP_ID=shop\n");
        $this->project->write('vendor/laravel/octane/bin/frankenphp-worker.php', '<?php');
    }

    public function testReadsEachFormAsTheNodeDoes(): void
    {
        $toml = "\u{FEFF}web = { compress = false, 'enabled' = false }\r\nnode.push_timeout = '\${UNSET}'\r\n"
            . "websocket.app = [{ id = 'shop', key = 'k', secret_file = 'on-the-server.key' }]\r\n";
        $this->project->write('pogod.toml', $toml);

        $said = $this->install('--pages --scheduler --broadcasting');

        $new = $this->project->read('pogod.toml');
        $this->assertStringStartsWith(str_replace('false }', 'true }', $toml) . "\r\n[[schedule]]\r\n", $new);
        $this->assertStringContainsString("\nREVERB_APP_KEY=k\n", $said);
        $this->assertDoesNotMatchRegularExpression('/unchecked|SECRET=/', $said);

        $this->project->write('pogod.toml', 'web.enabled = "${PAGES}"');
        $this->assertStringContainsString('[web] enabled is ${PAGES}', $this->install('--pages'));
    }

    public function testChangesNothingIfTheResultWouldNotWork(): void
    {
        $cases = [
            ['worker = [{}]', '--outbox', 'script = "outbox-worker.php"'],
            ['web.compress = false', '--octane', 'LARAVEL_OCTANE'],
            ["[[daemon]]\nname = 'a'\ncommand = '''true\n[web]\n'''", '--octane', 'LARAVEL_OCTANE'],
        ];
        foreach ($cases as [$toml, $option, $line]) {
            $this->project->write('pogod.toml', $toml);
            $before = $this->project->run('ls && cat .env pogod.toml');

            $this->assertStringContainsString($line, $this->thrownBy(fn () => $this->install($option))->getMessage());
            $this->assertSame($before, $this->project->run('ls && cat .env pogod.toml'));
        }
    }

    public function testWorksUncheckedWithoutPogod(): void
    {
        $this->project->write('without/pogod', "#!/bin/sh\nexit 127");
        $this->project->run('chmod +x without/pogod');
        $install = 'PATH=$PWD/without:$PATH ' . PlainPhp::command() . ' artisan pogod:install';
        $stages = '--scheduler --broadcasting --octane --outbox';

        $this->assertSame(1, substr_count($this->project->run("$install --queue-only"), 'unchecked'));
        $this->project->run("$install $stages && pogod config check");

        $this->assertStringContainsString('Nothing was changed', $this->project->run("$install $stages"));
        $this->assertStringContainsString('Nothing was changed', $this->install($stages));
    }

    public function testServesNothingThatACaddyfileCloses(): void
    {
        $this->project->write('Caddyfile', ":80 {\n root * public\n basic_auth\n php_server\n}");
        $this->project->write('.env', '');
        $refusal = fn (string $options) => $this->thrownBy(fn () => $this->install($options))->getMessage();

        $this->assertStringContainsString('Caddyfile:3: basic_auth', $refusal(''));
        $this->assertSame('', $this->project->read('pogod.toml'));
        $this->install('--queue-only');
        $this->assertStringContainsString('Caddyfile:3: basic_auth', $refusal('--pages'));

        $this->project->write('pogod.toml', $this->project->read('pogod.toml') . "[[web.rule]]\ndeny = true\n");
        $this->assertStringContainsString('Try the pages', $this->install('--pages'));
    }

    public function testJobsStayWhereTheyAre(): void
    {
        $dataDirectory = function (string $options): string {
            $this->install("--queue-only $options");

            return substr(trim($this->project->run("pogod config show | grep ^data_dir | cut -d '\"' -f 2")), -14);
        };

        $this->assertSame('storage/.pogod', $dataDirectory(''));
        $this->assertSame('storage/.pogod', $dataDirectory('--force'));
        $this->project->replace('pogod.toml', 'storage/.pogod', '/var/lib/jobs2');
        $this->assertSame('/var/lib/jobs2', $dataDirectory('--force'));

        $this->project->replace('pogod.toml', 'data_dir', '# data_dir');
        $this->assertSame(substr("{$this->project->dir}/.pogod", -14), $dataDirectory('--force'));
        $this->project->run('rm pogod.toml && mkdir .pogod && touch .pogod/node.json');
        $this->assertSame(substr("{$this->project->dir}/.pogod", -14), $dataDirectory(''));
    }

    private function install(string $options): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
