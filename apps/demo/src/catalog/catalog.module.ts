import { HoldfastModule } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { CatalogController } from './catalog.controller.js';
import { CatalogProcessor } from './catalog.processor.js';
import { CATALOG } from './catalog-jobs.js';

@Module({
  imports: [HoldfastModule.registerQueue(CATALOG)],
  controllers: [CatalogController],
  providers: [CatalogProcessor],
})
export class CatalogModule {}
