<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Crossing;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\DataProviderExternal;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Transactions\Table;

#[Group(Workers::ANY)]
final class TransactionsTest extends TestCase
{
    #[DataProviderExternal(Table::class, 'settings')]
    public function testTable(string $kind, bool $hasOutbox, bool $isStock): void
    {
        if (getenv('REMOTE_PHP') && !extension_loaded("pdo_$kind")) {
            $this->markTestSkipped("That PHP lacks pdo_$kind.");
        }

        $this->project = Project::installed()->onlyForJobs();
        $table = new Table($this->project, $kind);
        $settings = Databases::settingsOf($table->server, $table->database) + ['foreign_key_constraints' => true];
        $config = var_export(['default' => 'shop', 'connections' => ['shop' => $settings]], true);
        $this->project->write('config/database.php', "<?php return $config;");
        $this->project->write('.env', $this->project->read('.env') . ($hasOutbox ? "POGOD_OUTBOX=shop\n" : ''));
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = ' . ($isStock ? 0 : 1));
        $this->project->boot();
        Databases::migrate('shop');

        $this->server = Workers::serve($this->project);
        Queue::bulk(array_map(fn (string $name) => new Crossing($name), Table::jobs()));
        if ($isStock) {
            $this->project->start(Workers::php() . ' artisan queue:work --sleep=0.05');
        }

        $table->judge(followsCommits: true, log: 'storage/logs/laravel.log');
    }
}
