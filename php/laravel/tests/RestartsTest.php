<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Balancer;
use Pogod\Laravel\Tests\Support\Cluster;
use Pogod\Laravel\Tests\Support\PlainPhp;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;

/**
 * Pages and remote workers reach their nodes through a balancer, while those are restarted and killed.
 *
 *     RESTARTS=20 scripts/test-laravel.sh --filter RestartsTest     both balancers, with one node and with three
 */
final class RestartsTest extends TestCase
{
    #[TestWith(['nginx', 1])]
    #[TestWith(['nginx', 3])]
    #[TestWith(['haproxy', 1])]
    #[TestWith(['haproxy', 3])]
    public function testNoJobFailsOrRunsTwice(string $balancer, int $count): void
    {
        if (!getenv('RESTARTS') && [$balancer, $count] !== ['nginx', 1]) {
            $this->markTestSkipped('It needs RESTARTS.');
        }

        $nodes = $this->startNodes($count);
        (new Balancer($this->project, $nodes))->$balancer();
        $this->project->boot();
        array_map(fn () => $this->project->start(PlainPhp::command() . ' artisan queue:work --sleep=0.1'), [1, 2, 3]);
        $pages = $this->project->start($this->script('
            for ($i = 0; !is_file("enough"); $i++, usleep(100_000)) {
                App\Errand::order((string) $i);
            }'));

        for ($i = 0; $i < 2 * (int) (getenv('RESTARTS') ?: 1); $i++) {
            $node = $nodes[$i % $count];
            $this->awaitWork();
            $i % 2 ? $node->kill() : $node->process->stop(120);
            usleep($i % 5 * 700_000); // a balancer notices only the longer ones
            $node->start()->connect();
            usleep($count > 1 ? 1_500_000 : 0); // until the balancer has found it
        }
        $this->awaitWork();
        $this->project->write('enough', '');
        $this->project->await('the pages have ended', fn () => !$pages->isRunning());
        $this->awaitEmptyQueues();

        $this->assertSame([], $this->jobs('failed'));
        $this->assertSame([], array_diff(Ledger::of('ordered'), Ledger::of('ran')));
        $this->assertSame([], array_diff(array_count_values(Ledger::of('ran')), [1]));
        $this->assertSame([], $count > 1 ? Ledger::of('refused') : []);
    }

    public function testBulkPassesALowLimitOfNginx(): void
    {
        $nodes = $this->startNodes(1);
        (new Balancer($this->project, $nodes))->nginx(['client_max_body_size 24m;' => 'client_max_body_size 800k;']);
        $this->project->boot();

        $said = $this->project->run($this->script('
            $job = fn (int $bytes) => new App\Step(str_repeat("x", $bytes));
            app("queue")->bulk(array_fill(0, 20, $job(100_000)));
            echo rescue(fn () => app("queue")->bulk([$job(1), $job(900_000)]), fn ($e) => $e->getMessage(), false);'));

        $this->assertStringContainsString('client_max_body_size', $said);
        $this->assertSame(20, Queue::size());
    }

    public function testLockInTheNodeEndsSoonUnlessItsJobIsStored(): void
    {
        $nodes = $this->startLosingCalls('/queues/lost/|/release$');

        $said = $this->project->run($this->script('
            foreach (["lost", "stored"] as $name) {
                rescue(function () use ($name) {
                    dispatch(new App\Errand($name))->onQueue($name);
                }, report: false);
            }
            rescue(fn () => app("db")->transaction(function () {
                dispatch(new App\UniqueJourney(key: "k"))->onQueue("lost")->afterCommit();
            }), report: false);') . ' && pogod lock ls --json', $nodes[0]->env);

        $endless = collect(json_decode($said, true)['locks'])->whereNull('expires_in');
        $this->assertStringEndsWith('stored', $endless->sole()['name']);
    }

    #[TestWith(['/queues/lost/'])]
    #[TestWith(['/queues/lost/|/release$'])]
    public function testLockInTheNodeDropsNoJobAfterATransactionHasLostItsPush(string $paths): void
    {
        $this->startLosingCalls($paths);
        $this->project->boot();
        $dispatch = fn (string $queue, string $ago) => $this->project->run($this->script("
            Illuminate\\Support\\Carbon::setTestNow('$ago ago');
            rescue(fn () => app('db')->transaction(function () {
                dispatch(new App\\Errand('lost'))->onQueue('$queue')->afterCommit();
            }), report: false);
            app('db')->transaction(function () {
                dispatch(new App\\Errand('stored'))->afterCommit();
            });"));

        $dispatch('lost', '1 minute');
        $dispatch('default', '0 minutes');
        $this->assertSame(2, Queue::size());
        Queue::pop()->fire();
        Queue::pop()->fire();

        $this->assertSame(['stored', 'lost'], Ledger::of('ran'));
    }

    /** @return list<Server> one node, behind a balancer that loses the calls whose paths match */
    private function startLosingCalls(string $paths): array
    {
        $nodes = $this->startNodes(1);
        $lost = "location ~ $paths { return 504; } location / {";
        (new Balancer($this->project, $nodes))->nginx(['location / {' => $lost]);

        return $nodes;
    }

    /** @return list<Server> */
    private function startNodes(int $count): array
    {
        if (!getenv('NGINX_BIN')) {
            $this->markTestSkipped("It needs the distribution's PHP, with which nginx is unpacked.");
        }

        $this->project = Project::remote();
        $nodes = $count > 1 ? Cluster::start($this->project) : [(new Server($this->project))->start()];
        $nodes[0]->connect();

        return $nodes;
    }

    private function awaitWork(): void
    {
        $before = count(Ledger::of('ran'));
        $this->project->await('jobs run', fn () => count(Ledger::of('ran')) > $before + 10);
    }

    private function script(string $code): string
    {
        $this->project->write('script.php', '<?php require "vendor/autoload.php";
            (require "bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();' . $code);

        return PlainPhp::command() . ' script.php';
    }
}
