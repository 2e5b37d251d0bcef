<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Support\Facades\Schedule;
use PDO;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Visitor;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Guide;
use Pogod\Tests\Server;
use Symfony\Component\Process\Process;

/** Puts the code of docs/export.md into the shop of export/shop, and uses its pages. */
#[Group(Workers::ON_NODE)]
final class ExportGuideTest extends TestCase
{
    private PDO $database;
    private string $site;
    private int $year;

    public function testFromTheClickToTheCleanUp(): void
    {
        $this->prepareShop();
        (new Guide($this->project, Workers::php()))->follow('export.md');
        $this->serveShop();

        $this->visitInChromium();
        $months = array_combine(range(1, 12), range(1, 12));
        $this->assertSame($this->csv($months), $this->project->read('downloads/orders.csv'));

        $this->checkOnlyTheOwnerGetsIn();
        $this->checkRetryRunsOnlyTheFailedMonth();
        $this->checkOldExportIsDeleted();
    }

    /** User 1 has an order in each month, and an older one. The first order of user 2 cannot be read. */
    private function prepareShop(): void
    {
        $this->project = Project::installed()->withoutScheduler();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1'); // so the months run in their order
        $this->project->replace('config/database.php', 'return [', "return ['migrations' => 'migrations',");
        $this->project->run('cp -r ' . escapeshellarg(__DIR__ . '/export/shop/.') . ' .');
        $this->project->run('cp ' . escapeshellarg(__DIR__ . '/site/config/session.php') . ' config');
        $this->project->run('cd storage && mkdir sessions && touch slow-7 slow-10 broken-14');

        $this->year = (int) gmdate('Y') - 1;
        $this->database = new PDO("sqlite:{$this->project->dir}/storage/database.sqlite");
        $this->database->exec("create table users (id integer primary key, password);
            insert into users values (1, 'a'), (2, 'b');
            create table orders (id integer primary key, user_id integer, created_at, total)");

        $order = $this->database->prepare('insert into orders (user_id, created_at, total) values (?, ?, 9.5)');
        foreach (range(1, 12) as $month) {
            $order->execute([1, $this->day($month)]);
        }
        $order->execute([1, '2001-01-15']);
        $order->execute([2, $this->day(2)]);
        $order->execute([2, $this->day(3)]);
    }

    private function serveShop(): void
    {
        $this->server = (new Server($this->project, firstPort: 23180))->start();
        $this->site = "http://{$this->server->env['POGOD_WEB_LISTEN']}";
    }

    private function visitInChromium(): void
    {
        $run = fn (string ...$command) => (new Process($command, dirname(__DIR__, 3), timeout: 600))->mustRun();

        $run('scripts/dashboard.sh', 'install');
        $run('node', __DIR__ . '/export/visit.mjs', $this->site, $this->project->dir);
    }

    private function checkOnlyTheOwnerGetsIn(): void
    {
        [$owner, $other, $guest] = [$this->signIn(1), $this->signIn(2), new Visitor($this->project, $this->site)];

        foreach (['/exports/1', '/exports/1/progress', '/exports/1/download'] as $path) {
            $status = static fn (Visitor $visitor): int => $visitor->ask('GET', $path, ['Accept: application/json']);
            $this->assertSame([200, 403, 401], array_map($status, [$owner, $other, $guest]), $path);
        }
    }

    private function checkRetryRunsOnlyTheFailedMonth(): void
    {
        $this->project->run('rm storage/broken-14 storage/read');
        $failed = json_decode($this->server->run('pogod queue peek default --state failed --json'), true)['jobs'];
        $this->server->run('pogod queue retry default ' . array_column($failed, 'id', 'name')['App\Jobs\ExportOrders']);

        $owner = $this->signIn(2);
        $this->project->await('it is ready', fn (): bool => str_contains($owner->read('/exports/2'), 'Download'));
        $this->assertSame($this->csv([14 => 2, 15 => 3]), $owner->read('/exports/2/download'));
        $this->assertSame("14\n", $this->project->read('storage/read'));
    }

    private function checkOldExportIsDeleted(): void
    {
        if (class_exists(Schedule::class)) {
            $this->project->write('tasks.php', '<?php');
            $commands = "\$this->command('shop:push'";
            $this->project->replace('app/ConsoleKernel.php', $commands, "require 'routes/console.php'; $commands");
        } else {
            $guide = file_get_contents(dirname(__DIR__, 3) . '/docs/export.md');
            $this->assertSame(1, preg_match('/`(\$schedule->.*?)`/', $guide, $forLaravel10));
            $this->project->write('tasks.php', "<?php $forLaravel10[1]");
        }

        $this->database->exec("update exports set updated_at = datetime('now', '-8 days') where id = 1");
        $this->artisan('schedule:test --name=model:prune');

        $this->assertSame("2\n", $this->project->run('ls storage/app/exports'));
        $this->assertSame([2], $this->database->query('select id from exports')->fetchAll(PDO::FETCH_COLUMN));
    }

    private function signIn(int $user): Visitor
    {
        $visitor = new Visitor($this->project, $this->site);
        $visitor->read("/login/$user");

        return $visitor;
    }

    /** @param array<int, int> $months by the ids of their orders */
    private function csv(array $months): string
    {
        $csv = "id,date,total\n";
        foreach ($months as $id => $month) {
            $csv .= "$id,{$this->day($month)},9.5\n";
        }

        return $csv;
    }

    private function day(int $month): string
    {
        return sprintf('%d-%02d-15', $this->year, $month);
    }
}
