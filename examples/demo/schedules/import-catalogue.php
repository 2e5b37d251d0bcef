<?php

// Pushes more images than their queue's rate lets through in two minutes.

declare(strict_types=1);

use Shop\Chance;

require __DIR__ . '/../autoload.php';

// Nobody releases it: it keeps two imports ten minutes apart.
if (Shop\Lock::take('catalogue:import', 600) === null) {
    exit("The last import is too recent\n");
}

$images = 500;
$smallSuppliers = ['Atelier Brûlé', 'Berg & Söhne', 'Kaya Copper', 'Okafor Textiles', 'Tanaka Knives'];
$import = 'import:' . date('md-Hi');
for ($i = 1; $i <= $images; $i++) {
    $sku = Chance::product()['sku'];
    $image = ['path' => "products/$sku/$i." . (Chance::percent(5) ? 'heic' : 'jpg'), 'widths' => [320, 640, 1280]];
    $supplier = Chance::percent(55) ? 'Casa Lisboa' : Chance::oneOf($smallSuppliers);
    Shop\Queue::push('images', 'ResizeImage', $image, ['group' => $supplier, 'tags' => [$import, "product:$sku"]]);
}
echo "Imported $images images\n";
