<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Installation;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

final class ReadmeTest extends TestCase
{
    /** A new application has its queue in the database, so the installer gives it an outbox. */
    public function testRecipeOnAStockApplication(): void
    {
        $this->project = Project::skeleton();
        $this->project->write('storage/database.sqlite', '');
        $this->project->replace('.env', 'QUEUE_CONNECTION=sync', 'QUEUE_CONNECTION=database');
        $this->project->replace('config/queue.php', "'connections' => [", "'connections' => [
            'database' => ['driver' => 'database', 'table' => 'jobs', 'queue' => 'default'],");
        $this->project->replace('config/database.php', "'default' => 'sqlite',", "'default' => 'sqlite',
            'migrations' => 'migrations',");
        $this->project->replace(
            'app/ConsoleKernel.php',
            "dispatch(new Step('scheduled command'));",
            "app('db')->transaction(function () { dispatch(new Step('pushed')); });",
        );

        $readme = file_get_contents(dirname(__DIR__, 3) . '/README.md');
        $this->assertSame(1, preg_match('/^cd ~\/shop .*?\n(.*?)\n```/ms', $readme, $recipe));
        $commands = explode("\n", preg_replace(['/ +#.*/', '/^php /m'], ['', PlainPhp::command() . ' '], $recipe[1]));
        $serve = array_pop($commands);
        $installation = new Installation();
        foreach ($commands as $command) {
            $this->project->run($installation->complete($command));
        }
        $this->server = (new Server($this->project))->start("env $serve");

        $this->server->run(PlainPhp::command() . ' artisan shop:push');
        $completed = fn (): string => $this->server->run('pogod queue peek default --state completed --json');
        $this->project->await('the job is completed', fn () => str_contains($completed(), 'pushed'));
        $this->assertStringContainsString('POGOD_OUTBOX=sqlite', $this->project->read('.env'));
        $this->assertSame('', $this->project->read('storage/logs/laravel.log'));
    }
}
