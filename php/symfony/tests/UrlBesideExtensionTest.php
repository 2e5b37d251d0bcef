<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Server;

/** POGOD_URL in a PHP that has pogo.so. */
final class UrlBesideExtensionTest extends TestCase
{
    public function testUrlWinsExceptInPhpOfANode(): void
    {
        $this->project = Project::installed();
        $toml = $this->project->read('pogod.toml');
        $this->project->write('near.toml', $toml);
        $token = "\n[[admin.tokens]]\nname = 'app'\nrole = 'app'\nhash = 'sha256:" . hash('sha256', 'pogod_a') . "'\n";
        $this->project->write('pogod.toml', $toml . $token);
        $this->serve(0);
        $url = "http://{$this->server->env['POGOD_ADMIN_LISTEN']}";
        $this->project->write('.env', $this->project->read('.env') . "\nPOGOD_URL=$url\nPOGOD_TOKEN=pogod_a\n");

        $alone = ['POGOD_SOCKET' => 'nobody.sock'];
        $this->project->evaluate('$bus->dispatch(new App\Task("a"));', $alone);
        $this->assertCount(1, $this->jobs('ready'));
        $this->project->run('pogod php bin/console messenger:consume async --limit=1 --time-limit=20', $alone);
        $this->assertSame([], $this->jobs('ready'));
        $this->assertStringContainsString(realpath($this->project->dir), $this->server->run('pogod queue workers'));

        (new Server($this->project, '.near'))->startWithoutWaiting('pogod serve --config near.toml');
        $log = fn (): string => $this->project->read('var/log/processes.log');
        $this->project->await('its worker refuses', fn () => str_contains($log(), 'POGOD_URL names another cluster'));
    }
}
