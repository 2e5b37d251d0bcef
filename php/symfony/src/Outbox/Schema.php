<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Doctrine\DBAL;
use Doctrine\DBAL\Exception\TableExistsException;
use Doctrine\DBAL\Schema\PrimaryKeyConstraint;
use Doctrine\DBAL\Types\Types;
use Doctrine\ORM\Tools\Event\GenerateSchemaEventArgs;
use Pogod\Outbox\Database;
use Pogod\Outbox\RowKeys;

/**
 * The table of an outbox, for Doctrine's schema tools. Pogod\Outbox\Table explains the columns.
 *
 * @internal
 */
final class Schema
{
    /** False: it exists already. */
    public static function create(DBAL\Connection $connection): bool
    {
        $tools = $connection->createSchemaManager();
        try {
            $tools->createTable(self::addTo(new DBAL\Schema\Schema([], [], $tools->createSchemaConfig())));
        } catch (TableExistsException) {
            return false;
        }

        return true;
    }

    /** Doctrine cannot see a table that schema_filter hides, so each migration would create it again. */
    public function postGenerateSchema(GenerateSchemaEventArgs $event): void
    {
        $filter = $event->getEntityManager()->getConnection()->getConfiguration()->getSchemaAssetsFilter();
        $isHidden = $filter && !$filter(Database::TABLE);
        if (!$isHidden && !$event->getSchema()->hasTable(Database::TABLE)) {
            self::addTo($event->getSchema());
        }
    }

    private static function addTo(DBAL\Schema\Schema $schema): DBAL\Schema\Table
    {
        $table = $schema->createTable(Database::TABLE);
        $table->addColumn('id', Types::STRING, ['length' => RowKeys::LENGTH]);
        $table->addColumn('queue_hash', Types::STRING, ['length' => 16]);
        $table->addColumn('push', Types::TEXT);
        $table->addColumn('bytes', Types::INTEGER);
        $table->addColumn('created_at', Types::BIGINT);
        $table->addColumn('retry_at', Types::BIGINT, ['default' => 0]);
        $table->addColumn('refusal', Types::TEXT, ['notnull' => false]);

        if (method_exists($table, 'addPrimaryKeyConstraint')) { // from DBAL 4.3 on
            // @mago-expect analysis:non-existent-method DBAL has both methods from 4.3 on
            $table->addPrimaryKeyConstraint(PrimaryKeyConstraint::editor()->setUnquotedColumnNames('id')->create());
        } else {
            $table->setPrimaryKey(['id']);
        }

        return $table;
    }
}
