<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use Pogod\Laravel\Tests\Support\Visitor;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;

/** pogod counts the pages of an application by route, without any setup. */
final class PagesTest extends TestCase
{
    private const CONTROLLER = <<<'PHP'
        <?php
        namespace App;

        use Symfony\Component\HttpFoundation\Response;
        use Symfony\Component\Routing\Attribute\Route;

        class Orders
        {
            #[Route('/orders/{order}')]
            public function show(int $order): Response { return new Response((string) (1 / $order)); }

            #[Route(['en' => '/cart', 'fr' => '/panier'])]
            public function cart(): Response { return new Response(); }
        }
        PHP;

    private const WORKER = <<<'PHP'
        <?php
        require __DIR__ . '/vendor/autoload.php';
        (new Symfony\Component\Dotenv\Dotenv())->usePutenv()->bootEnv(__DIR__ . '/.env');
        $kernel = new App\Kernel('prod', false);
        $kernel->boot();
        $page = fn () => $kernel->handle(Symfony\Component\HttpFoundation\Request::createFromGlobals())->send();
        while (frankenphp_handle_request($page));
        PHP;

    public function testClassicAndWorkerMode(): void
    {
        $this->project = Project::installed();
        $this->project->write('src/Orders.php', self::CONTROLLER);
        $this->project->write('pages.php', self::WORKER);
        $this->project->run('rm -rf var/cache');
        $this->serve(0, ['[[worker]]' => "[web]\nroot = 'public'\nprocesses = 1\n[[worker]]"]);
        $this->assertCounted();

        $this->server->kill();
        $this->project->replace('pogod.toml', "[web]\n", "[web]\nworker = 'pages.php'\n");
        $this->server->start();
        $this->assertCounted();
    }

    public function testTheRuntimesOwnWorkerMode(): void
    {
        Project::hasSymfony7() || $this->markTestSkipped('Symfony 6.4 has no runner for worker mode.');
        $this->project = Project::installed();
        $this->project->write('src/Orders.php', self::CONTROLLER);
        $this->project->run('rm -rf var/cache');
        $web = "[web]\nroot = 'public'\nprocesses = 1\nworker = 'public/index.php'\n";
        $this->serve(0, ['[[worker]]' => "{$web}[[worker]]"]);
        $this->assertCounted();
        $this->assertSame(0, json_decode($this->server->run('pogod status --json'), true)['web']['restarts']);
    }

    private function assertCounted(): void
    {
        $visitor = new Visitor($this->project, "http://{$this->server->host}:8080");
        $paths = ['/pogod/assets/none.js', '/pogod/api/v1/pages', '/orders/7?a=b', '/orders/0', '/panier', '/nothing'];
        $statuses = array_map(fn (string $path): int => $visitor->ask('GET', $path), $paths);
        $this->assertSame([404, 403, 200, 500, 200, 404], $statuses);

        $pages = $this->project->await('the pages are counted', function (): ?array {
            $pages = json_decode($this->server->run('pogod pages --since reload --json'), true);

            return $pages['total']['requests'] >= 4 ? $pages : null;
        });
        $this->assertEquals(
            ['/orders/{order}' => 2, '/panier' => 1, '(not found)' => 1],
            array_column($pages['routes'], 'requests', 'route'),
        );
        $this->assertStringStartsWith('DivisionByZeroError: Division by zero in /', $pages['errors'][0]['message']);
    }
}
